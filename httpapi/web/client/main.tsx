import { render } from "preact";
import { markWhenSettled } from "./parts/settled";
import "./theme.css";
import "./base.css";
import "./state/appearance";
import { listenForCalls } from "./call/listen";
import { listenForNotifications } from "./notice/listen";
import { App } from "./shell/app";
import { makeRoomForKeyboard } from "./shell/keyboard";
import { Groups } from "./shell/sidebar";
import { watchIdleness } from "./state/idle";
import { start } from "./state/me";
import { route } from "./state/route";
import { serviceWorker } from "./state/secure";
import { keepAccessTokenFresh } from "./wire/access";
import { watchNetwork } from "./wire/connection";

watchNetwork();
watchIdleness();
keepAccessTokenFresh();
listenForCalls();
listenForNotifications();
void start().then(() => serviceWorker?.register("/worker.js").catch(() => undefined)); // the worker is optional
void show();

async function show() {
  // These pages may have the list of direct messages beside them. If it fails to load, the sidebar tries again.
  if (["group", "page"].includes(route.value.at)) await Groups.preload().catch(() => undefined);
  const root = document.getElementById("app");
  markWhenSettled();
  if (root) render(<App />, root);
  makeRoomForKeyboard();
}
