import { toastUntilSeen } from "../parts/toast";
import type { StaffMessage } from "../sdk/types";
import { isSilenced } from "../state/silence";
import { text } from "../text";
import { notifyBySound, showOnDesktop } from "./notify";

export const titleOf = ({ kind, liftedAt }: StaffMessage) =>
  kind === "appealReply" && liftedAt ? text.staffMessage.granted : text.staffMessage.titles[kind];

export const senderOf = ({ communityName }: StaffMessage) =>
  communityName === null ? text.staffMessage.fromAdmins : text.staffMessage.fromModerators(communityName);

/** Notifies the user of a staff message. Timeouts, kicks and bans need no toast, because the page already shows them. */
export async function notifyOfStaffMessage(message: StaffMessage) {
  const { id, kind, liftedAt } = message;
  if (liftedAt && kind !== "appealReply") return;
  const tag = `staff-${id}`;
  if (!["timeout", "kick", "ban"].includes(kind) && !isSilenced())
    toastUntilSeen(titleOf(message), "staffMessage", "/inbox");
  if (await notifyBySound(tag)) await showOnDesktop(titleOf(message), senderOf(message), tag, "/inbox");
}
