import { toastUntilSeen } from "../parts/toast";
import type { StaffMessage } from "../sdk/types";
import { isSilenced } from "../state/silence";
import { text } from "../text";
import { showOnDesktop, soundAlert } from "./alert";

export const titleOf = ({ kind, liftedAt }: StaffMessage) =>
  kind === "appealReply" && liftedAt ? text.staffMessage.granted : text.staffMessage.titles[kind];

export const senderOf = ({ communityName }: StaffMessage) =>
  communityName === null ? text.staffMessage.fromAdmins : text.staffMessage.fromModerators(communityName);

/** Alerts the user of a staff message. Timeouts, kicks and bans need no toast, because the page already shows them. */
export async function alertOfStaffMessage(message: StaffMessage) {
  const { id, kind, liftedAt } = message;
  if (liftedAt && kind !== "appealReply") return;
  const tag = `staff-${id}`;
  if (!["timeout", "kick", "ban"].includes(kind) && !isSilenced())
    toastUntilSeen(titleOf(message), "staffMessage", "/inbox");
  if (await soundAlert(tag)) await showOnDesktop(titleOf(message), senderOf(message), tag, "/inbox");
}
