import type { IconNode } from "lucide";
import { AudioLines, History, Music, PhoneOff, ScreenShare, ScreenShareOff, Video, VideoOff } from "lucide";
import { Avatar } from "../parts/avatar";
import { Button } from "../parts/button";
import { Icon } from "../parts/icon";
import { toastFailure } from "../parts/toast";
import {
  type Call,
  call,
  callers,
  cameraOn,
  canShareScreen,
  lacksInCall,
  ownCaller,
  soundBlocked,
  speaking,
  unansweredReason,
} from "../state/call";
import { me } from "../state/me";
import { nameIn } from "../state/nickname";
import { route } from "../state/route";
import { userOf } from "../state/user";
import { text } from "../text";
import * as css from "./bar.module.css";
import { Clock } from "./clock";
import { allowSound, leave, toggleScreen } from "./join";
import { hasSoundboard, openSoundboard } from "./soundboard";
import "./moderated"; // follows moves during each call
import { MuteButton } from "./keys";
import { Ping } from "./ping";
import { placeName } from "./place";
import { isRecordable, replay, startOrShowReplay } from "./replay";
import { TalkButton } from "./talk-button";

/** The current call, below the list of channels. */
export function CallBar() {
  const current = call.value;
  if (!current) return null;
  const sharing = !!ownCaller()?.screen;
  return (
    <section class={`${css.bar} ${current.state === "lost" ? css.lost : ""}`} aria-label={text.call.yours}>
      <a class={css.top} href="/call" title={text.call.open}>
        <span class={css.icon}>
          <Icon of={AudioLines} />
        </span>
        <span class={css.text}>
          <b dir="auto">{placeName(current)}</b>
          <small class={callers.value.length > 1 ? undefined : css.alone}>
            <CallState of={current} />
          </small>
        </span>
        <span class={css.figures}>
          <Clock since={current.since} />
          <Ping />
        </span>
      </a>
      {soundBlocked.value && (
        <Button kind="primary" size="small" wide onClick={allowSound}>
          {text.call.hear}
        </Button>
      )}
      <div class={css.keys}>
        <KeyButton
          icon={cameraOn.value ? Video : VideoOff}
          label={cameraOn.value ? text.call.cameraOff : text.call.cameraOn}
          pressed={cameraOn.value}
          disabled={!cameraOn.value && lacksInCall("VIDEO")}
          onClick={() => {
            cameraOn.value = !cameraOn.value;
          }}
        />
        {canShareScreen && (
          <>
            {" "}
            <KeyButton
              icon={sharing ? ScreenShareOff : ScreenShare}
              label={sharing ? text.call.stopSharing : text.call.share}
              pressed={sharing}
              disabled={!sharing && lacksInCall("SCREEN_SHARE")}
              onClick={() => toggleScreen().catch(toastFailure)}
            />
            <KeyButton
              icon={History}
              label={sharing ? replayLabel() : text.call.replayNeedsShare}
              pressed={replay.value !== "off"}
              disabled={!sharing || !isRecordable() || lacksInCall("CAPTURE_REPLAY")}
              onClick={() => startOrShowReplay().catch(toastFailure)}
            />
          </>
        )}{" "}
        {hasSoundboard() && <KeyButton icon={Music} label={text.call.soundboard} onClick={openSoundboard} />}
        <KeyButton icon={PhoneOff} label={text.call.leave} danger onClick={leave} />
      </div>
    </section>
  );
}

interface KeyProps {
  icon: IconNode;
  label: string;
  pressed?: boolean;
  disabled?: boolean;
  danger?: boolean;
  onClick: () => void;
}

/** A button with an icon only. */
const KeyButton = ({ icon, label, pressed, danger, ...rest }: KeyProps) => (
  <button
    type="button"
    class={danger ? css.leave : css.key}
    aria-label={label}
    title={label}
    aria-pressed={pressed}
    {...rest}
  >
    <Icon of={icon} />
  </button>
);

/** The state of a call in a few words, such as "Oskar is speaking". */
export function CallState({ of: call }: { of: Call }) {
  const own = me.value?.id;
  const speaker = [...speaking.value].find((id) => id !== own);
  const name = speaker && nameIn(call.community, userOf(speaker));
  if (call.state !== "connected") return <>{call.state === "lost" ? text.call.lost : text.call.connecting}</>;
  if (name) return <>{text.call.speaks(name)}</>;
  if (callers.value.length > 1) return <>{text.call.people(callers.value.length)}</>;
  return <>{call.where.kind === "group" ? unansweredReason.value || text.call.calling : text.call.alone}</>;
}

/** The current call on phones: a bar below the header of the page. */
export function CallStrip() {
  const current = call.value;
  const currentRoute = route.value;
  if (!current || (currentRoute.at === "page" && currentRoute.page === "call")) return null;
  return (
    <section class={css.strip} aria-label={text.call.yours}>
      <a href="/call">
        <Icon of={AudioLines} />
        <b dir="auto">{placeName(current)}</b>
        {current.state === "connected" ? <Clock since={current.since} /> : <CallState of={current} />}
        <Ping />
        <span class={css.faces}>
          {callers.value.slice(0, 3).map(({ id }) => (
            <Avatar key={id} user={userOf(id) ?? { id, avatarUrl: null }} size="tiny" />
          ))}
        </span>
      </a>
      <TalkButton compact />
      <MuteButton />
    </section>
  );
}

function replayLabel() {
  if (!isRecordable()) return text.call.notRecordable;
  return replay.value === "off" ? text.call.keepReplay : text.call.makeClip;
}
