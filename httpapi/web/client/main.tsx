import { render } from "preact";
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
import { loadTexts } from "./text";
import { loadReasonTexts } from "./text/reasons";
import { keepAccessTokenFresh } from "./wire/access";
import { watchNetwork } from "./wire/connection";

watchNetwork();
watchIdleness();
keepAccessTokenFresh();
listenForCalls();
listenForNotifications();
const started = start(); // runs while the texts load
const texts = loadTexts();
// These pages may have the list of direct messages beside them. If it fails to load, the sidebar tries again.
const sidebar = ["group", "page"].includes(route.value.at) && Groups.preload().catch(() => undefined);
await texts.catch(() => {
  setTimeout(() => location.reload(), 3000); // the network has failed, and nothing can be shown without texts
  return new Promise(() => undefined);
});
await sidebar;
const root = document.getElementById("app");
if (root) render(<App />, root);
makeRoomForKeyboard();
void loadReasonTexts();
await started;
serviceWorker?.register("/worker.js").catch(() => undefined); // optional
