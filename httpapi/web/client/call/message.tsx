import { Phone, PhoneCall, PhoneMissed } from "lucide";
import { Icon } from "../parts/icon";
import type { CallSummary, Message } from "../sdk/types";
import { call } from "../state/call";
import { peopleInCall } from "../state/voice";
import { text } from "../text";
import { joinAndOpen } from "./join";
import * as css from "./message.module.css";
import { describeCall } from "./summary";

/** The line that a call leaves in a DM. */
export function CallLine({ message, summary }: { message: Message; summary: CallSummary }) {
  const groupId = message.directMessageGroupId ?? "";
  const isOngoing = !summary.endedAt && peopleInCall({ kind: "group", id: groupId }).length > 0;
  const isMissed = summary.endedAt && !summary.answered;
  return (
    <span class={isOngoing ? css.ongoing : isMissed ? css.missed : css.line}>
      <Icon of={isOngoing ? PhoneCall : isMissed ? PhoneMissed : Phone} />
      {describeCall(summary, message)}
      {isOngoing && (
        <button type="button" onClick={() => joinAndOpen(groupId)}>
          {call.value?.where.id === groupId ? text.call.open : text.call.join}
        </button>
      )}
    </span>
  );
}
