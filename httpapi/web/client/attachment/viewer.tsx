import { signal } from "@preact/signals";
import { ChevronLeft, ChevronRight, CornerUpLeft, Download, X, ZoomIn, ZoomOut } from "lucide";
import { render } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { fileUrl, previewUrl } from "../parts/avatar";
import { OverlayBoundary } from "../parts/boundary";
import { IconButton } from "../parts/button";
import { direction } from "../parts/direction";
import { Icon } from "../parts/icon";
import type { Attachment } from "../sdk/types";
import { onKeys } from "../state/key";
import { text } from "../text";
import { bytes } from "../text/format";
import { useSwipe } from "./swipe";
import { Video } from "./video";
import * as css from "./viewer.module.css";

/** Outside of its conversation, a file can say where it's from and lead to its message. */
type ViewedFile = Attachment & { caption?: string; onJump?: () => void };

const shownPictures = signal<{ files: ViewedFile[]; first: number } | undefined>(undefined);
let host: HTMLElement | undefined;

/** An image of unknown type is a HEIC photo. The server converts it in full size for any width above its previews. */
export const fullSizeUrl = ({ id, mimeType }: Pick<Attachment, "id" | "mimeType">) =>
  mimeType === "application/octet-stream" ? previewUrl(id, 9999) : fileUrl(id);

/** Shows pictures and videos in full size, over the whole window. `first` is the index of the first one to show. */
export function viewPictures(files: ViewedFile[], first: number) {
  if (!host) {
    host = document.body.appendChild(document.createElement("div"));
    render(<Host />, host);
  }
  shownPictures.value = { files, first };
}

/** The viewer has a place of its own in the page, outside of the message. */
const Host = () =>
  shownPictures.value && (
    <OverlayBoundary resetOn={shownPictures.value}>
      <Viewer {...shownPictures.value} />
    </OverlayBoundary>
  );

function Viewer({ files, first }: { files: ViewedFile[]; first: number }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const [index, setIndex] = useState(first);
  const [wantsZoom, setWantsZoom] = useState(false);
  const [failedId, setFailedId] = useState<string>();
  const file = files[index];
  const isVideo = file?.fileType === "VIDEO";
  const isZoomed = wantsZoom && !isVideo;

  // A modal dialog: the browser keeps the focus inside, closes it on Escape, and then returns the focus.
  useEffect(() => {
    const element = dialog.current;
    element?.showModal();
    addEventListener("popstate", close);
    return () => {
      removeEventListener("popstate", close);
      element?.close();
    };
  }, []);

  const showNext = (by: number) => {
    if (isVideo) dialog.current?.focus(); // the player may have the focus, and would take it along
    setIndex((index + by + files.length) % files.length);
    setWantsZoom(false);
  };
  const swipe = useSwipe(showNext);
  const handleKey = onKeys({
    ArrowLeft: () => showNext(-direction()),
    ArrowRight: () => showNext(direction()),
    "+": () => setWantsZoom(true),
    "-": () => setWantsZoom(false),
  });
  const close = () => {
    shownPictures.value = undefined;
  };
  if (!file) return null;
  const jump = () => {
    dialog.current?.close(); // first, because it returns the focus
    file.onJump?.();
  };
  return (
    <dialog ref={dialog} class={css.viewer} aria-label={file.filename} onClose={close} onKeyDown={handleKey}>
      <header class={css.head}>
        <span>
          <b dir="auto">{file.filename}</b>
          <small>
            {files.length > 1 && `${text.message.pictureOf({ position: index + 1, total: files.length })}, `}
            {file.size > 0 && bytes(file.size)}
            {file.caption && ` · ${file.caption}`}
          </small>
        </span>
        <IconButton
          aria-disabled={isVideo}
          icon={isZoomed ? ZoomOut : ZoomIn}
          label={isZoomed ? text.message.zoomOut : text.message.zoomIn}
          onClick={() => setWantsZoom(!isZoomed)}
        />
        {file.onJump && <IconButton icon={CornerUpLeft} label={text.message.jumpTo} onClick={jump} />}
        <a href={fileUrl(file.id)} download={file.filename} aria-label={text.message.download(file.filename)}>
          <Icon of={Download} />
        </a>
        <IconButton icon={X} label={text.common.close} onClick={close} />
      </header>
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: the keyboard closes it by Escape */}
      {/* biome-ignore lint/a11y/noStaticElementInteractions: as above */}
      <div
        class={isZoomed ? css.large : css.fit}
        onClick={(event) => event.target === event.currentTarget && close()}
        {...(files.length > 1 && !isZoomed && !isVideo && swipe)}
      >
        {isVideo ? (
          <Video key={file.id} file={file} isInViewer />
        ) : (
          // biome-ignore lint/a11y/useKeyWithClickEvents: there is a button for it
          <img
            key={file.id}
            src={file.id === failedId ? previewUrl(file.id, 960) : fullSizeUrl(file)}
            onError={() => setFailedId(file.id)}
            alt={file.description || file.filename}
            onClick={() => setWantsZoom(!isZoomed)}
          />
        )}
      </div>
      {files.length > 1 && (
        <>
          <IconButton class={css.before} icon={ChevronLeft} label={text.message.before} onClick={() => showNext(-1)} />
          <IconButton class={css.after} icon={ChevronRight} label={text.message.after} onClick={() => showNext(1)} />
        </>
      )}
    </dialog>
  );
}
