import { render } from "preact";
import { markWhenSettled } from "./parts/settled";
import "./styles";
import "./state/appearance";
import "./call/ring";
import "./moderation/removed";
import { listenForNotifications } from "./notice/listen";
import { App } from "./shell/app";
import { makeRoomForKeyboard } from "./shell/keyboard";
import { provideOfflinePage } from "./shell/offline-page";
import { watchIdleness } from "./state/idle";
import { start } from "./state/me";
import { serviceWorker } from "./state/secure";
import { keepAccessTokenFresh } from "./wire/access";
import { watchNetwork } from "./wire/connection";

watchNetwork();
watchIdleness();
keepAccessTokenFresh();
listenForNotifications();
void start().then(() => serviceWorker?.register("/worker.js").catch(() => undefined)); // the worker is optional
provideOfflinePage();
markWhenSettled();
const root = document.getElementById("app");
if (root) render(<App />, root);
makeRoomForKeyboard();
