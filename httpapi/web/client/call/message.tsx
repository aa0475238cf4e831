import { Phone, PhoneCall, PhoneMissed } from "lucide";
import { Icon } from "../parts/icon";
import type { CallSummary, Message } from "../sdk/types";
import { call } from "../state/call";
import { peopleInCall } from "../state/voice";
import { text } from "../text";
import { joinAndOpen } from "./join";
import * as css from "./message.module.css";
import { describeCall } from "./summary";

interface Props {
  message: Message;
  summary: CallSummary;
}

const isOngoing = ({ message, summary }: Props) =>
  !summary.endedAt && peopleInCall({ kind: "group", id: message.directMessageGroupId ?? "" }).length > 0;

export function CallIcon(props: Props) {
  const isMissed = props.summary.endedAt && !props.summary.answered;
  if (isOngoing(props)) return <Icon class={css.ongoing} of={PhoneCall} />;
  return isMissed ? <Icon class={css.missed} of={PhoneMissed} /> : <Icon of={Phone} />;
}

/** The text that a call leaves in a DM. */
export function CallLine(props: Props) {
  const groupId = props.message.directMessageGroupId ?? "";
  return (
    <>
      {describeCall(props.summary, props.message)}
      {isOngoing(props) && (
        <button type="button" class={css.join} onClick={() => joinAndOpen(groupId)}>
          {call.value?.where.id === groupId ? text.call.open : text.call.join}
        </button>
      )}
    </>
  );
}
