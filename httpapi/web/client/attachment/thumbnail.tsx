import { EyeOff, Play } from "lucide";
import { fileUrl, previewUrl } from "../parts/avatar";
import { freezeForLessMotion } from "../parts/freeze";
import { Icon } from "../parts/icon";
import { loadInTurn } from "../parts/load-in-turn";
import { retryOnce, useBrokenImages } from "../parts/retry-image";
import { text } from "../text";
import { retryDelay } from "./attachments";
import { iconOf } from "./file-type";
import type { ShownFile } from "./size";
import { isCovered, reveal } from "./spoiler";
import * as css from "./thumbnail.module.css";

/** In pixels. All thumbnails have this width, so the server scales a picture once and the browser loads it once. */
const width = 320;
/** In bytes. The server doesn't scale animations, so a larger GIF shows only its name. */
const maxGif = 2_000_000;

/** A small square for a picture or video. Nothing is loaded of a covered file. */
export function Thumbnail({ file }: { file: ShownFile }) {
  const [broken, onBroken] = useBrokenImages();
  const { id, fileType, mimeType, hasThumbnail } = file;
  const isHidden = isCovered(file);
  const isVideo = fileType === "VIDEO";
  const isHeavy = mimeType === "image/gif" && file.size > maxGif;
  const source = isVideo ? hasThumbnail && `${fileUrl(id)}/thumbnail` : !isHeavy && previewUrl(id, width);
  const label = isHidden ? (file.cover ?? text.message.spoilerFile) : file.description || file.filename;
  return (
    <span class={css.thumbnail} role="img" aria-label={label} title={label}>
      {source && !isHidden && broken.length === 0 ? (
        <>
          <img
            ref={loadInTurn}
            data-src={source}
            alt=""
            onLoad={({ currentTarget }) => /gif|webp|png/.test(mimeType) && freezeForLessMotion(currentTarget, width)}
            onError={(error) => retryOnce(error.currentTarget, retryDelay) || onBroken(error)}
          />
          {isVideo && <Icon of={Play} class={css.play} />}
        </>
      ) : (
        <>
          <Icon of={isHidden ? EyeOff : iconOf(mimeType)} />
          <small>{label}</small>
        </>
      )}
    </span>
  );
}

/** A thumbnail that opens. If it's covered, the first click reveals it. */
export const ThumbnailButton = ({ file, onOpen }: { file: ShownFile; onOpen: () => void }) => (
  <button
    type="button"
    class={css.button}
    aria-label={isCovered(file) ? (file.cover ?? text.message.reveal) : file.description || file.filename}
    onClick={() => (isCovered(file) ? reveal(file) : onOpen())}
  >
    <Thumbnail file={file} />
  </button>
);
