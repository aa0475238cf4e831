import { describeMessage } from "../attachment/describe";
import { toastUntilSeen } from "../parts/toast";
import type { Reminder } from "../sdk/types";
import { pathOf } from "../state/route";
import { isSilenced } from "../state/silence";
import { text } from "../text";
import { notifyBySound, showOnDesktop } from "./notify";
import { pathOfNotification } from "./place";

export const pathOfReminder = ({ id, event, message }: Reminder) =>
  event ? pathOf.event(event.communityId, id) : pathOfNotification({ ...message, messageId: id });

/** Notifies the user even if the place is muted, because they have asked for it. */
export async function notifyOfReminder(reminder: Reminder) {
  const { id, kind, firedAt, event, message } = reminder;
  const title = text.saved.kinds[kind];
  const body =
    event?.name ?? [...(message ? describeMessage(message, message.communityId) : "")].slice(0, 100).join("");
  const tag = `reminder-${id}-${Date.parse(firedAt)}`; // as in its push notification, so that only one of them stays
  const path = event || message ? pathOfReminder(reminder) : "/inbox";
  if (!isSilenced()) toastUntilSeen(body ? `${title}: ${body}` : title, "reminder", path);
  if (await notifyBySound(tag)) await showOnDesktop(title, body, tag, path);
}
