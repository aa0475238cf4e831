import { signal } from "@preact/signals";
import { BellRing, X } from "lucide";
import { Button, IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { toast, toastFailure } from "../parts/toast";
import * as css from "../settings/bar.module.css";
import { onInitialData } from "../state/initial-data";
import { recall, remember } from "../state/memory";
import { desktopNotifications } from "../state/secure";
import { text } from "../text";
import { on } from "../wire/connection";
import { askPermission, enablePush } from "./device";
import { changePreference } from "./preference";

/** Whether the page offers to turn on notifications. It does after a mention, until the user has answered once. */
export const offersNotifications = signal(false);

/** The localStorage entry that exists once the user has answered in this browser. */
const answeredKey = "notificationOffer";

function offer() {
  offersNotifications.value = desktopNotifications?.permission === "default" && !recall(answeredKey);
}

function endOffer() {
  remember(answeredKey, "answered");
  offersNotifications.value = false;
}

on("newNotification", ({ type }) => type.endsWith("_MENTION") && offer());
// The mention may have come while the client was closed.
onInitialData(({ communities }) => {
  if (communities.some(({ channels }) => channels?.some(({ mentions }) => mentions > 0))) offer();
});

async function turnOn() {
  endOffer();
  if (!(await askPermission())) return toast(text.notice.notAllowed);
  await changePreference({ desktopEnabled: true });
  await enablePush();
  toast(text.notice.turnedOn);
}

/** Offers to turn on notifications. Browsers ask for their permission only after a click. */
export const OfferBar = () => (
  <div class={css.bar}>
    <Icon of={BellRing} />
    <p role="status">{text.notice.offer}</p>
    <Button size="small" kind="primary" onClick={() => turnOn().catch(toastFailure)}>
      {text.notice.turnOn}
    </Button>
    <IconButton icon={X} label={text.login.notNow} onClick={endOffer} />
  </div>
);
