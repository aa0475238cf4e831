import { signal } from "@preact/signals";
import { CircleAlert, Clock } from "lucide";
import { useLayoutEffect } from "preact/hooks";
import { ComposerFiles, describeProgress } from "../composer/files";
import { SentStickers } from "../emoji/sticker";
import { Markdown } from "../markdown/markdown";
import { Avatar } from "../parts/avatar";
import { hueOf } from "../parts/bird";
import { Button } from "../parts/button";
import { copyAndConfirm } from "../parts/clipboard";
import { Icon } from "../parts/icon";
import { StaffMark } from "../parts/staff-mark";
import { useSecondsUntil } from "../parts/use-seconds-until";
import type { FailureFacts } from "../sdk/failure";
import { plainText } from "../state/draft";
import { me } from "../state/me";
import { nameHere } from "../state/nickname";
import { deleteOutgoing, editAgain, type Outgoing, sendAgain } from "../state/outbox";
import { isSpoiler } from "../state/spoiler";
import { ownStaffAt } from "../state/staff";
import { canSend } from "../state/storage-owner";
import { previewUrl, removeFile, type Upload, uploadsOf } from "../state/upload";
import { text } from "../text";
import { formatWait } from "../text/duration";
import { explainFacts } from "../text/failure";
import { clock } from "../text/format";
import * as css from "./message.module.css";
import * as own from "./outgoing.module.css";
import { OutgoingQuote } from "./reply";

const lacksPermission = (reason?: FailureFacts) => reason?.code === "forbidden" && !reason.details?.autoMod;

/** Why the server has refused a message. */
const explainRefusal = (reason: FailureFacts) =>
  lacksPermission(reason) ? text.trouble.noWriting : explainFacts(reason);

export const failedFileOf = (nonce: string) =>
  uploadsOf(nonce).find(({ state }) => state === "refused" || state === "lost");

/** The outgoing messages that an open conversation or thread shows. */
export const listedNonces = signal<readonly string[]>([]);

interface Props {
  message: Outgoing;
  follows: boolean;
  /** Whether it's shown outside of its conversation. */
  isElsewhere?: boolean;
}

/** A message that the server has not confirmed yet, or has refused. */
export function OutgoingRow({ message, follows, isElsewhere }: Props) {
  const { reason, state, nonce, after, isLimited } = message;
  const secondsLeft = useSecondsUntil(after);
  const files = uploadsOf(nonce);
  const failedFile = failedFileOf(nonce);
  const mayLackTextBox = lacksPermission(reason) && files.length === 0;
  useLayoutEffect(() => {
    if (isElsewhere) return;
    listedNonces.value = [...listedNonces.peek(), nonce];
    return () => {
      listedNonces.value = listedNonces.peek().filter((other) => other !== nonce);
    };
  }, [nonce]);
  return (
    <li class={follows ? `${css.message} ${css.follows}` : css.message} tabIndex={-1} data-outgoing>
      {message.reply && !isElsewhere && (
        <div class={css.quoteLine}>
          <OutgoingQuote message={message} />
        </div>
      )}
      {follows ? <span class={css.mark}>{state === "waiting" && <Icon of={Clock} />}</span> : <Author />}
      <div class={css.body}>
        {!follows && <Head message={message} />}
        <div class={css.waiting}>
          <Markdown spans={message.spans} />
          {message.sticker && (
            <SentStickers message={{ extra: { stickers: [message.sticker] }, channelId: message.where.id }} />
          )}
        </div>
        {failedFile || reason ? (
          <ComposerFiles draftId={nonce} />
        ) : (
          files.length > 0 && <UploadProgress message={message} files={files} />
        )}
        {state === "waiting" && !failedFile && (message.isDelayed || !canSend.value) && (
          <p class={css.note}>
            {after && (isLimited ? text.message.tooFast(secondsLeft) : text.message.slowMode(secondsLeft))}
            <EditOrDiscard message={message} hasTextBox />
          </p>
        )}
        {(reason || failedFile) && (
          <p class={own.refused} role="alert">
            <Icon of={CircleAlert} />
            <b>{text.trouble.refused}</b>
            {reason && <span>{explainRefusal(isLimited ? { ...reason, retryAfterMs: 0 } : reason)}</span>}
            {secondsLeft > 0 && <span aria-live="off">{text.trouble.tryAgainIn(formatWait(secondsLeft))}</span>}
            {reason && reason.errorCode !== "AUTOMOD_BLOCKED" && secondsLeft === 0 && (
              <Button size="small" onClick={() => sendAgain(nonce)}>
                {text.common.retry}
              </Button>
            )}
            {failedFile && (files.length > 1 || message.spans.length > 0) && (
              <Button size="small" onClick={() => removeFile(failedFile.id)}>
                {text.message.sendAnyway}
              </Button>
            )}
            <EditOrDiscard message={message} hasTextBox={!isElsewhere && !mayLackTextBox} />
          </p>
        )}
      </div>
    </li>
  );
}

const EditOrDiscard = ({
  message: { nonce, spans, sticker },
  hasTextBox,
}: {
  message: Outgoing;
  hasTextBox: boolean;
}) => (
  <>
    {!sticker && (
      <Button
        size="small"
        kind="quiet"
        onClick={() => (hasTextBox ? editAgain(nonce) : copyAndConfirm(plainText(spans)))}
      >
        {hasTextBox ? text.message.edit : text.chat.copyText}
      </Button>
    )}
    <Button size="small" kind="quiet" onClick={() => deleteOutgoing(nonce)}>
      {text.message.discard}
    </Button>
  </>
);

/** The picture of the user, who is the author. */
const Author = () => (
  <span class={css.face}>
    <Avatar user={me.value ?? { id: "", avatarUrl: null }} />
  </span>
);

/** Looks like the header of a confirmed message, so that nothing moves when the confirmation arrives. */
const Head = ({ message: { at, state, where } }: { message: Outgoing }) => (
  <header class={css.head}>
    <b class={css.name} data-hue={hueOf(me.value?.id ?? "")}>
      {nameHere(me.value)}
    </b>
    <StaffMark of={ownStaffAt(where)} />
    <time dateTime={at}>{clock(at)}</time>
    {state === "waiting" && (
      <span class={css.flag}>
        <Icon of={Clock} />
        {text.trouble.waitingToSend}
      </span>
    )}
  </header>
);

/** The progress of the files of a message, all together. */
function UploadProgress({ message, files }: { message: Outgoing; files: readonly Upload[] }) {
  const size = files.reduce((sum, file) => sum + file.size, 0);
  const sent = files.reduce((sum, file) => sum + file.sent, 0);
  const since = Math.min(...files.map((file) => file.since || Date.now()));
  const onlyPictures = files.every(({ type }) => type.startsWith("image/"));
  const preview = files
    .map(({ id, name, type }) => (type.startsWith("image/") && !isSpoiler(name) ? previewUrl(id) : undefined))
    .find(Boolean);
  const isWaiting = !canSend.value || files.some(({ state }) => state === "waiting");
  return (
    <div class={own.sending}>
      {preview && <img src={preview} alt="" />}
      <div class={own.progress}>
        <svg viewBox="0 0 36 36" aria-hidden="true">
          <circle class={own.track} cx="18" cy="18" r="15" />
          <circle
            class={own.done}
            cx="18"
            cy="18"
            r="15"
            pathLength="100"
            stroke-dasharray={`${size ? (100 * sent) / size : 0} 100`}
            transform="rotate(-90 18 18)"
          />
        </svg>
        <span>
          <b>{onlyPictures ? text.message.sendingPictures(files.length) : text.message.sendingFiles(files.length)}</b>
          <small>{isWaiting ? text.message.waitsForConnection : describeProgress(size, sent, since)}</small>
        </span>
        {message.state === "waiting" && (
          <Button size="small" onClick={() => editAgain(message.nonce)}>
            {text.message.stop}
          </Button>
        )}
      </div>
    </div>
  );
}
