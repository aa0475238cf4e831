import { Download } from "lucide";
import { fileUrl, previewUrl } from "../parts/avatar";
import { freezeForLessMotion } from "../parts/freeze";
import { Icon } from "../parts/icon";
import { retryOnce, useBrokenImages } from "../parts/retry-image";
import { text } from "../text";
import { bytes } from "../text/format";
import * as css from "./attachments.module.css";
import { iconOf, shortTypeOf } from "./file-type";
import { Player } from "./player";
import { type ShownFile, sizeStyles } from "./size";
import { Cover, isCovered } from "./spoiler";
import { Video } from "./video";
import { fullSizeUrl, viewPictures } from "./viewer";

/** The files of a message: first all pictures together, then the other files. */
export function Attachments({ files }: { files: ShownFile[] }) {
  const [broken, onBroken] = useBrokenImages();
  if (files.length === 0) return null;
  const isPicture = (file: ShownFile) => file.fileType === "IMAGE" && !broken.includes(location.origin + scaled(file));
  const pictures = files.filter(isPicture);
  return (
    <>
      {pictures.length > 0 && <Pictures files={pictures} onBroken={onBroken} />}
      {files.map((file) => {
        if (isPicture(file)) return null;
        if (file.fileType === "VIDEO") return <Video key={file.id} file={file} />;
        if (isCovered(file)) return <Cover key={file.id} file={file} />;
        if (file.fileType === "AUDIO")
          return (
            <Player key={file.id} source={fileUrl(file.id)} name={file.filename} size={file.size} memo={file.memo} />
          );
        return <FileCard key={file.id} file={file} />;
      })}
    </>
  );
}

/**
 * A picture with a width of at most 960 pixels, which is enough for dense screens. The server does not scale
 * animations.
 */
const scaled = ({ id }: ShownFile) => previewUrl(id, 960);

/** A busy server refuses a new message's picture until it has stored the message. */
export const retryDelay = 3000;

function Pictures({ files, onBroken }: { files: ShownFile[]; onBroken: (error: Event) => void }) {
  const [only] = files.length === 1 ? files : [];
  const shown = files.filter((file) => !isCovered(file));
  const upright = files.filter(({ width, height }) => (height ?? 0) > (width ?? 0));
  const cells = { "--cell": 2 * upright.length > files.length ? (files.length === 2 ? 3 / 4 : 1) : 3 / 2 };
  return (
    <div class={only ? css.single : css.grid} style={only ? sizeStyles(only, 3 / 2) : cells}>
      {files.map((file) =>
        isCovered(file) ? (
          <Cover key={file.id} file={file} />
        ) : (
          <a
            key={file.id}
            href={fullSizeUrl(file)}
            title={file.description || file.filename}
            onClick={(event) => {
              if (event.ctrlKey || event.metaKey || event.shiftKey) return; // the browser opens a new tab
              event.preventDefault();
              viewPictures(shown, shown.indexOf(file));
            }}
          >
            <img
              src={scaled(file)}
              alt={file.description || file.filename}
              loading="lazy"
              onLoad={({ currentTarget }) => file.mimeType === "image/gif" && freezeForLessMotion(currentTarget)}
              onError={(error) => retryOnce(error.currentTarget, retryDelay) || onBroken(error)}
            />
          </a>
        ),
      )}
    </div>
  );
}

export function FileCard({ file: { id, filename, mimeType, size } }: { file: ShownFile }) {
  return (
    <a class={css.file} href={fileUrl(id)} download={filename} title={text.message.download(filename)}>
      <span class={css.icon}>
        <Icon of={iconOf(mimeType)} />
      </span>
      <span class={css.about}>
        <b dir="auto">{filename}</b>
        <small>
          {shortTypeOf(filename)}, {bytes(size)}
        </small>
      </span>
      <Icon of={Download} />
    </a>
  );
}
