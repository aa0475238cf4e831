import { signal } from "@preact/signals";
import { onInitialData } from "../state/initial-data";
import { recall, remember } from "../state/memory";
import { desktopNotifications } from "../state/secure";
import { on } from "../wire/connection";

/** Whether the page offers to turn on notifications. It does after a mention, until the user has answered once. */
export const offersNotifications = signal(false);

/** The localStorage entry that exists once the user has answered in this browser. */
const answeredKey = "notificationOffer";

function offer() {
  offersNotifications.value = desktopNotifications?.permission === "default" && !recall(answeredKey);
}

export function endOffer() {
  remember(answeredKey, "answered");
  offersNotifications.value = false;
}

on("newNotification", ({ type }) => type.endsWith("_MENTION") && offer());
// The mention may have come while the client was closed.
onInitialData(({ communities }) => {
  if (communities.some(({ channels }) => channels?.some(({ mentions }) => mentions > 0))) offer();
});
