import { Clapperboard, Download, EllipsisVertical, Eye, EyeOff, Play, Share2, Trash2 } from "lucide";
import { useRef, useState } from "preact/hooks";
import { fileUrl } from "../parts/avatar";
import { Nest } from "../parts/bird";
import { Button, IconButton } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import { Menu, MenuItem } from "../parts/menu";
import { toastFailure } from "../parts/toast";
import type { Clip } from "../sdk/types";
import { channelOf } from "../state/channel";
import { changeClip, clips, deleteClip } from "../state/clip";
import { text } from "../text";
import { ago, bytes } from "../text/format";
import * as css from "./clips.module.css";
import { formatDuration } from "./duration";
import { downloadClip } from "./publish";
import { ShareClip } from "./share-clip";

/** The page with the user's own clips. */
export function Clips() {
  const all = clips.value;
  return (
    <>
      <header class={css.head}>
        <h1>
          <Icon of={Clapperboard} />
          {text.call.clips}
        </h1>
        {all && all.length > 0 && (
          <p>
            {text.call.clipCount({
              count: all.length,
              size: bytes(all.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0)),
            })}
          </p>
        )}
      </header>
      <LoadError of={clips} />
      {all?.length === 0 && (
        <div class={css.none}>
          <Nest />
          <h2>{text.call.noClips}</h2>
          <p>{text.call.noClipsText}</p>
        </div>
      )}
      {all && all.length > 0 && (
        <ul class={css.grid}>
          {all.map((clip) => (
            <li key={clip.id}>
              <ClipCard clip={clip} />
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

/** A clip. It shows its first picture until the user plays it. */
function Preview({ clip }: { clip: Clip }) {
  const video = useRef<HTMLVideoElement>(null);
  const [opened, setOpened] = useState(false);
  const play = () => {
    setOpened(true);
    void video.current?.play();
    video.current?.focus();
  };
  return (
    <div class={css.picture}>
      {/* biome-ignore lint/a11y/useMediaCaption: nobody has written down what is said in it */}
      <video ref={video} src={`${fileUrl(clip.fileId)}#t=0.1`} preload="metadata" controls={opened} playsInline />
      {!opened && (
        <button type="button" aria-label={`${text.call.play}, ${formatDuration(clip.durationSeconds)}`} onClick={play}>
          <Icon of={Play} />
          <time>{formatDuration(clip.durationSeconds)}</time>
        </button>
      )}
    </div>
  );
}

function ClipCard({ clip }: { clip: Clip }) {
  const [menu, setMenu] = useState<Element>();
  const [dialog, setDialog] = useState<"share" | "delete">();
  const place = clip.channelId && channelOf(clip.channelId)?.name;
  const closeAll = () => {
    setMenu(undefined);
    setDialog(undefined);
  };
  /** Returns a handler that closes menu and dialog before it does something. */
  const closeAndRun = (action: () => unknown) => () => {
    closeAll();
    action();
  };
  return (
    <article>
      <Preview clip={clip} />
      <div class={css.about}>
        <span>
          <b>{place ? text.call.clipIn(place) : text.call.clip}</b>
          <small>
            {bytes(clip.sizeBytes)}, {ago(clip.capturedAt)}
            {clip.isPublic && <em>{text.call.isPublic}</em>}
          </small>
        </span>
        <IconButton
          icon={EllipsisVertical}
          label={text.common.more}
          aria-haspopup="menu"
          onClick={(event) => setMenu(event.currentTarget)}
        />
      </div>
      {menu && (
        <Menu anchor={menu} label={text.call.clip} onClose={() => setMenu(undefined)}>
          <MenuItem icon={Share2} onClick={closeAndRun(() => setDialog("share"))}>
            {text.call.shareClip}
          </MenuItem>
          <MenuItem icon={Download} onClick={closeAndRun(() => downloadClip(clip.fileId))}>
            {text.call.download}
          </MenuItem>
          <MenuItem
            icon={clip.isPublic ? EyeOff : Eye}
            onClick={closeAndRun(() => changeClip(clip.id, !clip.isPublic).catch(toastFailure))}
          >
            {clip.isPublic ? text.call.makePrivate : text.call.makePublic}
          </MenuItem>
          <MenuItem icon={Trash2} danger onClick={closeAndRun(() => setDialog("delete"))}>
            {text.common.delete}
          </MenuItem>
        </Menu>
      )}
      {dialog === "share" && <ShareClip clip={clip} onClose={closeAll} />}
      {dialog === "delete" && (
        <Dialog title={text.call.deleteClip} onClose={closeAll}>
          <p>{text.call.deleteClipText}</p>
          <DialogActions>
            <Button onClick={closeAll}>{text.common.cancel}</Button>
            <Button kind="danger" onClick={closeAndRun(() => deleteClip(clip.id).catch(toastFailure))}>
              {text.common.delete}
            </Button>
          </DialogActions>
        </Dialog>
      )}
    </article>
  );
}
