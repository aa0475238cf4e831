import { useEffect, useRef, useState } from "preact/hooks";
import { Failure } from "../sdk/failure";
import { convertIfHeic } from "../state/heic";
import { onKeys } from "../state/key";
import { text } from "../text";
import { explain } from "../text/failure";
import { Button } from "./button";
import * as css from "./crop.module.css";
import { Dialog, DialogActions } from "./dialog";
import { Range } from "./range";
import { toast } from "./toast";

interface Props {
  title: string;
  file: File;
  /** The size of the result in pixels. */
  width: number;
  height: number;
  /** Whether the result will be shown in a circle. */
  round?: boolean;
  onDone: (picture: Blob) => void;
  onClose: () => void;
}

/**
 * The part of the picture that becomes the result. At zoom 1 the picture just covers the result. x and y are the
 * distance of the picture from the centre, in pixels of the result.
 */
interface Section {
  zoom: number;
  x: number;
  y: number;
}

const maxZoom = 4;
/** An arrow key moves the section by this many pixels of the result. */
const step = 16;
/** A dialog in which the user chooses a section of a picture, by dragging or with the arrow keys. */
export function Crop({ title, file, width, height, round, onDone, onClose }: Props) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const pointer = useRef({ clientX: 0, clientY: 0 }); // where it was last; older phones don't report its movement
  const [image, setImage] = useState<ImageBitmap>();
  const [section, setSection] = useState<Section>({ zoom: 1, x: 0, y: 0 });

  useEffect(() => {
    let isOpen = true;
    convertIfHeic(file, "png")
      .then((picture) => createImageBitmap(picture))
      .then(setImage, (reason) => {
        if (!isOpen) return;
        toast(reason instanceof Failure ? explain(reason) : text.form.noPicture, "error");
        onClose();
      });
    return () => {
      isOpen = false;
    };
  }, [file]);
  useEffect(() => () => image?.close(), [image]);

  const scale = image ? Math.max(width / image.width, height / image.height) * section.zoom : 1;
  useEffect(() => {
    const context = canvas.current?.getContext("2d");
    if (!context || !image) return;
    context.clearRect(0, 0, width, height);
    context.imageSmoothingQuality = "high";
    const [w, h] = [image.width * scale, image.height * scale];
    context.drawImage(image, (width - w) / 2 + section.x, (height - h) / 2 + section.y, w, h);
  }, [image, section, scale, width, height]);

  /** Applies a section, moved so that the picture still covers the whole result. */
  const setWithinPicture = (next: Section) => {
    if (!image) return;
    const nextScale = Math.max(width / image.width, height / image.height) * next.zoom;
    const limit = (value: number, overhang: number) => Math.max(-overhang / 2, Math.min(overhang / 2, value));
    setSection({
      zoom: next.zoom,
      x: limit(next.x, image.width * nextScale - width),
      y: limit(next.y, image.height * nextScale - height),
    });
  };
  const move = (x: number, y: number) => setWithinPicture({ ...section, x: section.x + x, y: section.y + y });
  const setZoom = (to: number) => {
    const next = Math.max(1, Math.min(maxZoom, to));
    const ratio = next / section.zoom;
    setWithinPicture({ zoom: next, x: section.x * ratio, y: section.y * ratio });
  };
  const drag = (event: PointerEvent) => {
    if (!canvas.current?.hasPointerCapture(event.pointerId)) return;
    const ratio = width / canvas.current.clientWidth;
    move((event.clientX - pointer.current.clientX) * ratio, (event.clientY - pointer.current.clientY) * ratio);
    pointer.current = event;
  };
  // The picture moves the other way.
  const handleKey = onKeys({
    ArrowLeft: () => move(step, 0),
    ArrowRight: () => move(-step, 0),
    ArrowUp: () => move(0, step),
    ArrowDown: () => move(0, -step),
  });
  const finish = () => canvas.current?.toBlob((picture) => picture && onDone(picture), "image/webp", 0.9);

  return (
    <Dialog title={title} onClose={onClose}>
      <canvas
        ref={canvas}
        class={round ? css.round : css.canvas}
        width={width}
        height={height}
        tabIndex={0}
        role="img"
        aria-label={text.form.section}
        onPointerDown={(event) => {
          event.currentTarget.setPointerCapture(event.pointerId);
          pointer.current = event;
        }}
        onPointerMove={drag}
        onKeyDown={handleKey}
        onWheel={(event) => setZoom(section.zoom * (event.deltaY < 0 ? 1.1 : 0.9))}
      />
      <p class={css.zoom}>
        {text.form.zoom}
        <Range
          label={text.form.zoom}
          min={100}
          max={maxZoom * 100}
          value={section.zoom * 100}
          onInput={(value) => setZoom(value / 100)}
          format={(value) => `${Math.round(value)} %`}
        />
      </p>
      <DialogActions>
        <Button onClick={onClose}>{text.common.cancel}</Button>
        <Button kind="primary" onClick={finish} disabled={!image}>
          {text.form.usePicture}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
