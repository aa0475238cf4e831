import { Mic } from "lucide";
import { useEffect } from "preact/hooks";
import { Icon } from "../parts/icon";
import { muted, silenced } from "../state/call";
import { preference } from "../state/call-preference";
import { onKeys } from "../state/key";
import { text } from "../text";
import { isTalking, press, release } from "./push-to-talk";
import * as css from "./talk-button.module.css";

const hold = () => press("TalkButton");
const letGo = () => release("TalkButton");

interface Props {
  /** Works while the user is muted, for the microphone test. */
  forTest?: boolean;
  compact?: boolean;
}

/** Push to talk for phones and tablets, which have no key for it. */
export function TalkButton({ forTest, compact }: Props) {
  const isShown = preference.value.mode === "key" && (forTest || !(muted.value || silenced.value));
  useEffect(() => (isShown ? letGo : undefined), [isShown]); // a button that is gone gets no release
  if (!isShown) return null;
  return (
    <button
      type="button"
      class={`${css.talk} ${compact ? css.compact : ""}`}
      aria-pressed={isTalking.value}
      onPointerDown={hold}
      onPointerUp={letGo}
      onPointerLeave={letGo}
      onKeyDown={onKeys({ Space: hold, Enter: hold })}
      onKeyUp={letGo}
      onBlur={letGo}
      onContextMenu={(event) => event.preventDefault()}
    >
      {!compact && <Icon of={Mic} />}
      {text.device.holdToTalk}
    </button>
  );
}
