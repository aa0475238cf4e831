import { EyeOff, Pencil, X } from "lucide";
import { iconOf, isMemo } from "../attachment/file-type";
import { Player } from "../attachment/player";
import { Button, IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { openDialog } from "../parts/open";
import { isSpoiler } from "../state/spoiler";
import { acceptLocation, fileOf, previewUrl, removeFile, retryFiles, type Upload, uploadsOf } from "../state/upload";
import { text } from "../text";
import { explainFacts } from "../text/failure";
import { bytes } from "../text/format";
import { FileDetails } from "./file-details";
import * as css from "./files.module.css";

/** The files of a draft or of an outgoing message, and the progress of their upload. */
export function ComposerFiles({ draftId }: { draftId: string }) {
  const files = uploadsOf(draftId);
  if (files.length === 0) return null;
  return (
    <ul class={css.files} aria-label={text.message.files}>
      {files.map((file) => (
        <Row key={file.id} file={file} />
      ))}
    </ul>
  );
}

/** A file with its progress. Voice memos have a player instead. */
function Row({ file }: { file: Upload }) {
  const { id, name, type, size, state, sent } = file;
  const hasFailed = state === "refused" || state === "lost";
  const picture = type.startsWith("image/") && !hasFailed && !isSpoiler(name) ? previewUrl(id) : undefined;
  const sound = isMemo(file) && state !== "lost" ? previewUrl(id) : undefined;
  const needsSpace = file.reason?.code === "quota" || file.reason?.failure?.errorCode === "DISK_FULL";
  const canRetry = hasFailed && (file.reason?.code === "broken" || needsSpace);
  if (sound && !hasFailed)
    return (
      <li class={css.memo}>
        <Player source={sound} file={fileOf(id)} name={name} size={size} memo={file.memo} />
        <IconButton icon={X} label={text.message.removeFile(name)} onClick={() => removeFile(id)} />
      </li>
    );
  return (
    <li class={`${css.file} ${hasFailed ? css.failed : ""} ${state === "done" ? css.done : ""}`}>
      <span class={css.icon}>
        {picture ? <img src={picture} alt="" /> : <Icon of={isSpoiler(name) ? EyeOff : iconOf(type)} />}
      </span>
      <span class={css.about}>
        <b title={name} dir="auto">
          {name}
        </b>
        <small role={hasFailed ? "alert" : undefined}>{progressOf(file)}</small>
      </span>
      {canRetry && (
        <Button size="small" onClick={() => retryFiles([id])}>
          {text.common.retry}
        </Button>
      )}
      {file.reason?.code === "location" && (
        <Button size="small" onClick={() => acceptLocation(id)}>
          {text.message.attachAnyway}
        </Button>
      )}
      {!hasFailed && fileOf(id) && (
        <IconButton
          icon={Pencil}
          label={text.message.editFile(name)}
          onClick={() => openDialog(FileDetails, { file })}
        />
      )}
      <IconButton icon={X} label={text.message.removeFile(name)} onClick={() => removeFile(id)} />
      {!hasFailed && state !== "done" && (
        <progress class={css.progress} max={size || 1} value={sent} aria-label={name} />
      )}
    </li>
  );
}

/** Describes the progress of an upload, or why it has failed. */
export function progressOf({ state, size, sent, since, reason }: Upload): string {
  switch (state) {
    case "next":
      return text.message.nextInLine;
    case "waiting":
      return text.message.waitsForConnection;
    case "lost":
      return text.message.lostFile;
    case "done":
      return text.message.ready(bytes(size));
    case "sending":
      return describeProgress(size, sent, since);
  }
  switch (reason?.code) {
    case "size":
      return text.message.tooLarge({ size: bytes(size), limit: bytes(reason.limit ?? 0) });
    case "quota":
      return text.message.quotaFull({ size: bytes(size), left: bytes(reason.limit ?? 0) });
    case "location":
      return text.message.mayHaveLocation;
    case "broken":
      return text.message.brokenUpload;
    default:
      return reason?.failure ? explainFacts(reason.failure) : text.trouble.unknown;
  }
}

/** The remaining time of an upload at its average speed; undefined during the first second. */
export function secondsLeft(size: number, sent: number, since: number): number | undefined {
  const passed = (Date.now() - since) / 1000;
  return passed > 1 && sent > 0 ? Math.ceil((passed * (size - sent)) / sent) : undefined;
}

export function describeProgress(size: number, sent: number, since: number): string {
  const amount = text.message.sending({ sent: bytes(sent), size: bytes(size) });
  const left = secondsLeft(size, sent, since);
  if (left === undefined) return amount;
  return `${amount} · ${left < 90 ? text.message.secondsLeft(left) : text.message.minutesLeft(Math.round(left / 60))}`;
}
