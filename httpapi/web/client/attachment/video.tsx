import { Play } from "lucide";
import { useState } from "preact/hooks";
import { fileUrl } from "../parts/avatar";
import { Icon } from "../parts/icon";
import { text } from "../text";
import { bytes } from "../text/format";
import { type ShownFile, sizeStyles } from "./size";
import { Cover, isCovered } from "./spoiler";
import * as css from "./video.module.css";

/** The smallest side of a video, in pixels. */
const roomForControls = 140;

/** A video of a message. Only its thumbnail loads until the user plays it. */
export function Video({ file }: { file: ShownFile }) {
  const { id, filename, description, size, hasThumbnail } = file;
  const [playing, setPlaying] = useState(false);
  const [broken, setBroken] = useState(false);
  const style = sizeStyles(file, 16 / 9, roomForControls);
  if (isCovered(file)) return <Cover file={file} style={style} />;
  if (playing && !broken)
    return (
      // biome-ignore lint/a11y/useMediaCaption: what people send has none
      <video
        class={css.video}
        style={style}
        src={fileUrl(id)}
        controls
        autoplay
        playsInline
        aria-label={description || filename}
        onError={() => setBroken(true)}
      />
    );
  return (
    <button
      type="button"
      class={css.video}
      style={style}
      aria-label={text.message.play(description || filename)}
      onClick={() => (broken ? location.assign(fileUrl(id)) : setPlaying(true))}
    >
      {hasThumbnail && <img src={`${fileUrl(id)}/thumbnail`} alt="" loading="lazy" />}
      <span class={css.play}>
        <Icon of={Play} />
      </span>
      <small>{broken ? text.message.cantPlay : `${filename}, ${bytes(size)}`}</small>
    </button>
  );
}
