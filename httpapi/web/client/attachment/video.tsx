import { Play } from "lucide";
import { useEffect, useRef, useState } from "preact/hooks";
import { fileUrl } from "../parts/avatar";
import { Icon } from "../parts/icon";
import { onReconnect } from "../state/reconnect";
import { text } from "../text";
import { bytes } from "../text/format";
import { connectionState } from "../wire/connection";
import { Player } from "./player";
import { type ShownFile, sizeStyles } from "./size";
import { Cover, isCovered } from "./spoiler";
import { Unplayable } from "./unplayable";
import * as css from "./video.module.css";

/** The smallest side of a video, in pixels. */
const roomForControls = 140;

/** A video of a message. Only its thumbnail loads until the user plays it. In the viewer it plays at once. */
export function Video({ file, isInViewer = false }: { file: ShownFile; isInViewer?: boolean }) {
  const { id, filename, description, size, hasThumbnail } = file;
  const [playing, setPlaying] = useState(isInViewer);
  const [broken, setBroken] = useState(false);
  const [isSoundOnly, setIsSoundOnly] = useState(false);
  const stoppedAt = useRef(0);
  useEffect(() => (broken ? onReconnect(() => setBroken(false)) : undefined), [broken]);
  const handleError = ({ currentTime, error }: HTMLVideoElement) => {
    stoppedAt.current = currentTime || stoppedAt.current;
    setPlaying(false);
    // Browsers report a request that fails before the first frame as an unsupported format.
    setBroken(error?.code !== MediaError.MEDIA_ERR_NETWORK && connectionState.peek() === "online");
  };
  // A browser that lacks the video's codec reports no error if it can play the sound.
  const handleLoaded = (video: HTMLVideoElement) => {
    if (video.videoWidth > 0) return;
    video.pause();
    setPlaying(false);
    if (file.width || hasThumbnail) setBroken(true);
    else setIsSoundOnly(true); // it may be a recording that has no video at all
  };
  const style = sizeStyles(file, 16 / 9, roomForControls);
  if (isCovered(file)) return <Cover file={file} style={style} />;
  if (broken) return <Unplayable source={fileUrl(id)} name={filename} notice={text.message.cantPlay} />;
  if (isSoundOnly)
    return (
      <>
        <Player source={fileUrl(id)} name={filename} size={size} />
        <Unplayable source={fileUrl(id)} name={filename} notice={text.message.soundOnly} />
      </>
    );
  if (playing)
    return (
      // biome-ignore lint/a11y/useMediaCaption: what people send has none
      <video
        class={css.video}
        style={isInViewer ? undefined : style}
        src={fileUrl(id) + (stoppedAt.current ? `#t=${stoppedAt.current}` : "")}
        controls
        autoplay
        playsInline
        aria-label={description || filename}
        onLoadedData={({ currentTarget }) => handleLoaded(currentTarget)}
        onError={({ currentTarget }) => handleError(currentTarget)}
      />
    );
  const caption = `${filename}, ${bytes(size)}`;
  return (
    <button
      type="button"
      class={css.video}
      style={style}
      aria-label={text.message.play(description ? `${description}, ${caption}` : caption)}
      onClick={() => setPlaying(true)}
    >
      {hasThumbnail && <img src={`${fileUrl(id)}/thumbnail`} alt="" loading="lazy" />}
      <span class={css.play}>
        <Icon of={Play} />
      </span>
      <small>{caption}</small>
    </button>
  );
}
