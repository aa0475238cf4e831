import { Check, Mic, X } from "lucide";
import { useEffect, useRef, useState } from "preact/hooks";
import { nameWithTime } from "../attachment/file-type";
import { IconButton } from "../parts/button";
import { toast } from "../parts/toast";
import { mediaDevices } from "../state/secure";
import { text } from "../text";
import { formatSeconds } from "../text/format";
import * as css from "./memo.module.css";

/** The formats that browsers can record, with their file extensions. */
const types = { "audio/webm": "webm", "audio/mp4": "m4a" };

/**
 * A button that records a voice memo. The recording ends when the user leaves the conversation, and stays in the draft.
 */
export function MemoButton({ onMemo }: { onMemo: (file: File) => void }) {
  const recorder = useRef<MediaRecorder>(null);
  const discarded = useRef(false);
  const [startedAt, setStartedAt] = useState<number>();
  const [, rerender] = useState(0);

  useEffect(() => {
    if (!startedAt) return;
    const timer = setInterval(() => rerender((n) => n + 1), 500);
    return () => clearInterval(timer);
  }, [startedAt]);
  useEffect(() => () => finish(), []);

  const record = async () => {
    if (!mediaDevices) return toast(text.message.memoNeedsHttps, "error");
    const [type, extension] = Object.entries(types).find(([name]) => MediaRecorder.isTypeSupported(name)) ?? [];
    if (!type || !extension) return toast(text.message.noMicrophone, "error");
    const stream = await mediaDevices.getUserMedia({ audio: true }).catch(() => undefined);
    if (!stream) return toast(text.message.noMicrophone, "error");
    const chunks: Blob[] = [];
    const newRecorder = new MediaRecorder(stream, { mimeType: type, audioBitsPerSecond: 32_000 });
    newRecorder.ondataavailable = ({ data }) => chunks.push(data);
    newRecorder.onstop = () => {
      for (const track of stream.getTracks()) track.stop();
      if (!discarded.current) onMemo(new File(chunks, nameWithTime(text.message.memo, extension), { type }));
    };
    discarded.current = false;
    recorder.current = newRecorder;
    newRecorder.start();
    setStartedAt(Date.now());
  };
  const finish = ({ discard = false } = {}) => {
    discarded.current = discard;
    if (recorder.current?.state === "recording") recorder.current.stop();
    setStartedAt(undefined);
  };

  if (!("MediaRecorder" in window)) return null;
  if (!startedAt) return <IconButton icon={Mic} label={text.message.memo} onClick={record} />;
  return (
    <span class={css.recording}>
      <i aria-hidden="true" />
      <span role="status">{text.message.recording}</span>
      <time>{formatSeconds((Date.now() - startedAt) / 1000)}</time>
      <IconButton icon={Check} label={text.message.finishMemo} onClick={() => finish()} />
      <IconButton icon={X} label={text.message.discardMemo} onClick={() => finish({ discard: true })} />
    </span>
  );
}
