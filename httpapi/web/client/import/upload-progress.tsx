import { useState } from "preact/hooks";
import { secondsLeft } from "../composer/files";
import { FileButton } from "../parts/file-button";
import { Failure } from "../sdk/failure";
import { maxPartSize } from "../sdk/limits";
import type { Import } from "../sdk/types";
import { continueUpload, type ExportUpload, isExportOf, receivedOf } from "../state/import-upload";
import { text } from "../text";
import { explain } from "../text/failure";
import { bytes, moment, percent } from "../text/format";
import * as css from "./entry.module.css";
import { roughly } from "./time";

/** The progress of an upload, or a button to continue it. */
export function UploadProgress({ entry, upload }: { entry: Import; upload: ExportUpload | undefined }) {
  const { fileName, fileSize } = entry;
  const sent = upload?.sent ?? receivedOf(entry);
  return (
    <>
      <progress class={css.progress} max={fileSize} value={sent} aria-label={fileName} />
      {upload && upload.state !== "failed" ? (
        <p class={css.note}>{describe(upload, fileSize)}</p>
      ) : (
        <Continue entry={entry} share={sent / fileSize} failure={upload?.failure} />
      )}
    </>
  );
}

function describe({ state, failure, sent, sentBefore, since }: ExportUpload, size: number): string {
  if (state === "waiting") return `${explain(failure)} ${text.imports.waits}`;
  const left = secondsLeft(size - sentBefore, sent - sentBefore, since);
  const progress = text.imports.uploaded({ sent: bytes(sent), size: bytes(size) });
  return left === undefined ? progress : `${progress} · ${text.imports.left(roughly(left))}`;
}

/** Lets the user choose the file again: the browser has forgotten it after a reload. */
function Continue({ entry, share, failure }: { entry: Import; share: number; failure: unknown }) {
  const [isOther, setIsOther] = useState(false);
  const choose = ([file]: File[]) => {
    if (!file) return;
    const matches = isExportOf(entry, file);
    setIsOther(!matches);
    if (matches) continueUpload(entry, file);
  };
  const error = isOther
    ? text.imports.otherFile({ size: bytes(entry.fileSize), date: moment(entry.fileModifiedAt) })
    : failure && explainUpload(failure);
  return (
    <>
      {error && (
        <p class={css.error} role="alert">
          {error}
        </p>
      )}
      <p class={css.note}>{text.imports.paused(percent(share))}</p>
      <p>
        <FileButton onFiles={choose}>{text.imports.chooseAgain}</FileButton>
      </p>
    </>
  );
}

function explainUpload(reason: unknown): string {
  if (!(reason instanceof Failure) || reason.code === "unreadable") return text.imports.unreadable;
  return reason.status === 413 ? text.imports.refusedPart(bytes(maxPartSize)) : explain(reason);
}
