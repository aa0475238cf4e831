import { Ellipsis, HeadphoneOff, Maximize, MicOff, PictureInPicture2 } from "lucide";
import { useEffect, useRef, useState } from "preact/hooks";
import { Avatar, fileUrl } from "../parts/avatar";
import { Bird, hueOf } from "../parts/bird";
import { Button, IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { toastFailure } from "../parts/toast";
import { type Caller, call, speaking } from "../state/call";
import { me } from "../state/me";
import { nameIn } from "../state/nickname";
import { type User, userOf } from "../state/user";
import { peopleInCall } from "../state/voice";
import { text } from "../text";
import { canShowFullScreen, toggleFullScreen } from "./full-screen";
import { PersonMenu } from "./person";
import { markShown } from "./shown-people";
import * as css from "./tile.module.css";
import { LiveVideo } from "./video";
import { Viewers } from "./viewers";
import { stopWatching, watch, watched } from "./watching";

interface Props {
  id: string;
  caller: Caller;
  /** Whether the tile shows the person's shared screen instead of the person. */
  screen?: boolean;
  /** Whether this is the large tile. */
  large?: boolean;
  /** Called when the user wants to enlarge the tile, or to make it small again. */
  onChoose: () => void;
}

/** A tile with a person's camera or picture, or with the screen that the person shares. */
export function CallTile({ id, caller, screen, large, onChoose }: Props) {
  const frame = useRef<HTMLElement>(null);
  const [menu, setMenu] = useState<Element>();
  useEffect(() => (screen ? undefined : markShown(caller.id)), [screen, caller.id]);
  const user = userOf(caller.id) ?? { id: caller.id, avatarUrl: null, username: "", displayName: null };
  const isOwn = me.value?.id === caller.id;
  const isWatched = isOwn || watched.value.includes(caller.id);
  const video = screen ? isWatched && caller.screen : caller.camera;
  const userName = nameIn(call.value?.community, user);
  const screenName = isOwn ? text.call.yourScreen : text.call.screenOf(userName);
  const name = screen ? screenName : isOwn ? text.call.you(userName) : userName;
  const person = call.value && !screen ? peopleInCall(call.value.where).find(({ id }) => id === caller.id) : undefined;
  const isSilenced = person?.isServerMuted;
  const deafenedText = person?.isServerDeafened
    ? text.call.isServerDeafened
    : person?.isDeafened && text.call.isDeafened;
  const mutedText = !screen && (isSilenced ? text.call.isSilenced : caller.muted && text.call.isMuted);
  const openMenu = (event: MouseEvent) => {
    if (isOwn) return;
    event.preventDefault();
    setMenu(frame.current ?? undefined);
  };
  const toggleWatching = () => {
    if (isWatched) return stopWatching(caller.id);
    watch(caller.id);
    if (!large) onChoose();
  };
  return (
    <figure
      ref={frame}
      class={[css.tile, large && css.large, !screen && speaking.value.has(caller.id) && css.speaks]
        .filter(Boolean)
        .join(" ")}
      data-tile={id}
      data-hue={hueOf(caller.id)}
      onContextMenu={openMenu}
    >
      {video ? (
        <LiveVideo of={video} class={screen ? css.whole : isOwn ? css.mirrored : css.filling} />
      ) : screen ? (
        isWatched && <MissingStream />
      ) : (
        <StillPicture user={user} />
      )}
      <button
        type="button"
        class={css.choose}
        aria-label={text.call.enlarge(name)}
        aria-pressed={!!large}
        onClick={onChoose}
      />
      {screen && !isOwn && (
        <span class={isWatched ? css.stop : css.watch}>
          <Button kind={isWatched ? "plain" : "primary"} size={isWatched ? "small" : "normal"} onClick={toggleWatching}>
            {isWatched ? text.call.stopWatching : text.call.watch}
          </Button>
        </span>
      )}
      <figcaption class={isSilenced ? css.silenced : undefined} title={mutedText || undefined}>
        {screen && <Avatar user={user} size="tiny" />}
        {deafenedText && <Icon of={HeadphoneOff} />}
        {mutedText && <Icon of={MicOff} />}
        <span dir="auto">{name}</span>
        {mutedText && <span class="hidden">{mutedText}</span>}
        {deafenedText && <span class="hidden">{deafenedText}</span>}
      </figcaption>
      {screen && <Viewers streamerId={caller.id} />}
      <div class={css.tools}>
        {video && <PictureInPictureButton frame={frame} />}
        {video && large && canShowFullScreen && (
          <IconButton
            icon={Maximize}
            label={text.call.fullScreen}
            onClick={() => frame.current && toggleFullScreen(frame.current).catch(toastFailure)}
          />
        )}
        {!isOwn && (
          <IconButton
            icon={Ellipsis}
            label={text.call.about(userName)}
            aria-haspopup="menu"
            onClick={(event) => setMenu(event.currentTarget)}
          />
        )}
      </div>
      {menu && <PersonMenu user={user} anchor={menu} onClose={() => setMenu(undefined)} />}
    </figure>
  );
}

/** The button that shows the video in a picture-in-picture window, above other windows. */
const PictureInPictureButton = ({ frame }: { frame: { current: HTMLElement | null } }) =>
  document.pictureInPictureEnabled ? (
    <IconButton
      class={css.popOut}
      icon={PictureInPicture2}
      label={text.call.ownWindow}
      onClick={() => frame.current?.querySelector("video")?.requestPictureInPicture().catch(toastFailure)}
    />
  ) : null;

/** Says why a watched stream has no video. */
function MissingStream() {
  const own = call.value && peopleInCall(call.value.where).find(({ id }) => id === me.value?.id);
  return <span class={css.waiting}>{own?.isServerDeafened ? text.call.streamWithheld : text.call.streamLoads}</span>;
}

const StillPicture = ({ user }: { user: Pick<User, "id" | "avatarUrl"> }) => (
  <span class={css.face}>{user.avatarUrl ? <img src={fileUrl(user.avatarUrl)} alt="" /> : <Bird of={user.id} />}</span>
);
