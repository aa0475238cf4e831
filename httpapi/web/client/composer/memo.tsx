import { Check, Mic, X } from "lucide";
import { useEffect, useRef, useState } from "preact/hooks";
import { IconButton } from "../parts/button";
import { toast, toastFailure } from "../parts/toast";
import { text } from "../text";
import { formatSeconds } from "../text/format";
import { mediaDevices } from "../wire/secure";
import { focusTextBoxNow } from "./focus";
import * as css from "./memo.module.css";
import { type Recorded, record } from "./recorder";

/**
 * A button that records a voice memo. The recording ends when the user leaves the conversation, and stays in the draft.
 */
export function MemoButton({ onMemo }: { onMemo: (recorded: Recorded) => void }) {
  const running = useRef<AbortController | null>(null);
  const buttons = useRef<HTMLSpanElement>(null);
  const [seconds, setSeconds] = useState<number>();
  const finish = () => running.current?.abort();
  useEffect(() => finish, []);

  const start = async () => {
    if (!mediaDevices) return toast(text.message.memoNeedsHttps, "error");
    if (running.current) return; // it's still starting
    running.current = new AbortController();
    const { signal } = running.current;
    const recorded = await record(signal, setSeconds).catch((reason) => void toastFailure(reason));
    running.current = null;
    setSeconds(undefined);
    if (!recorded) return;
    onMemo(recorded);
    if (buttons.current?.contains(document.activeElement)) focusTextBoxNow(buttons.current); // so that Enter sends it
  };

  // The same button starts and finishes, so that it keeps the focus.
  const isOn = seconds !== undefined;
  return (
    <span ref={buttons} class={isOn ? css.recording : css.idle}>
      {isOn && (
        <>
          <i aria-hidden="true" />
          <span role="status">{text.message.recording}</span>
          <time>{formatSeconds(seconds)}</time>
        </>
      )}
      <IconButton
        icon={isOn ? Check : Mic}
        label={isOn ? text.message.finishMemo : text.message.memo}
        onClick={isOn ? finish : start}
      />
      {isOn && (
        <IconButton icon={X} label={text.message.discardMemo} onClick={() => running.current?.abort("discard")} />
      )}
    </span>
  );
}
