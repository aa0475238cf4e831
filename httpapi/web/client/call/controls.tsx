import {
  History,
  type IconNode,
  Mic,
  MicOff,
  Music,
  PhoneOff,
  Scissors,
  ScreenShare,
  ScreenShareOff,
  Settings2,
  Video,
  VideoOff,
} from "lucide";
import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Icon } from "../parts/icon";
import { toastFailure } from "../parts/toast";
import { cameraOn, canShareScreen, lacksInCall, muted, ownCaller, silenced, toggleMuted } from "../state/call";
import { preference } from "../state/call-preference";
import { text } from "../text";
import * as css from "./controls.module.css";
import { leave, toggleScreen } from "./join";
import { QualityMenu, qualityIcons } from "./quality";
import { isRecordable, replay, startOrShowReplay, stopReplay } from "./replay";
import { VoiceSettingsDialog } from "./settings";
import { hasSoundboard, openSoundboard } from "./soundboard";
import { TalkButton } from "./talk-button";

/** The large buttons below the videos of a call. */
export function Controls() {
  const [devices, setDevices] = useState(false);
  const sharing = !!ownCaller()?.screen;
  const isMuted = muted.value || silenced.value;
  return (
    <div class={css.controls}>
      <TalkButton />
      <div class={css.start}>{sharing && !lacksInCall("CAPTURE_REPLAY") && <ReplayButtons />}</div>
      <div class={css.group}>
        <LabelledButton
          icon={isMuted ? MicOff : Mic}
          name={isMuted ? text.call.unmuteShort : text.call.mute}
          disabled={silenced.value}
          onClick={toggleMuted}
        />
        <LabelledButton
          icon={cameraOn.value ? Video : VideoOff}
          name={text.call.camera}
          label={cameraOn.value ? text.call.cameraOff : text.call.cameraOn}
          disabled={!cameraOn.value && lacksInCall("VIDEO")}
          onClick={() => {
            cameraOn.value = !cameraOn.value;
          }}
        />
        {canShareScreen && (
          <LabelledButton
            icon={sharing ? ScreenShareOff : ScreenShare}
            name={sharing ? text.call.stopShort : text.call.shareShort}
            label={sharing ? text.call.stopSharing : text.call.share}
            disabled={!sharing && lacksInCall("SCREEN_SHARE")}
            onClick={() => toggleScreen().catch(toastFailure)}
          />
        )}
        {canShareScreen && !lacksInCall("SCREEN_SHARE") && <QualityButton />}
        {hasSoundboard() && <LabelledButton icon={Music} name={text.call.soundboard} onClick={openSoundboard} />}
        <LabelledButton icon={Settings2} name={text.call.devices} onClick={() => setDevices(true)} />
      </div>
      <div class={css.end}>
        <LabelledButton icon={PhoneOff} name={text.call.leave} danger onClick={leave} />
      </div>
      {devices && <VoiceSettingsDialog onClose={() => setDevices(false)} />}
    </div>
  );
}

interface KeyProps {
  icon: IconNode;
  name: string;
  /** The label for screen readers and the tooltip, if the name alone is not clear. */
  label?: string;
  disabled?: boolean;
  danger?: boolean;
  onClick: (event: { currentTarget: Element }) => void;
}

const LabelledButton = ({ icon, name, label = name, danger, ...rest }: KeyProps) => (
  <button type="button" class={danger ? css.leave : css.key} aria-label={label} title={label} {...rest}>
    <Icon of={icon} />
    <span>{name}</span>
  </button>
);

function QualityButton() {
  const [anchor, setAnchor] = useState<Element>();
  return (
    <>
      <LabelledButton
        icon={qualityIcons[preference.value.streamQuality]}
        name={text.call.qualityShort}
        label={text.call.streamQuality}
        aria-haspopup="menu"
        onClick={(event) => setAnchor(event.currentTarget)}
      />
      {anchor && <QualityMenu anchor={anchor} onClose={() => setAnchor(undefined)} />}
    </>
  );
}

/** The buttons that record the user's shared screen and make clips of it. */
function ReplayButtons() {
  if (!isRecordable()) return <small class={css.note}>{text.call.notRecordable}</small>;
  const startOrShow = () => startOrShowReplay().catch(toastFailure);
  switch (replay.value) {
    case "off":
      return (
        <Button icon={History} title={text.call.keepReplayText} onClick={startOrShow}>
          {text.call.keepReplay}
        </Button>
      );
    case "filling":
      return (
        <Button icon={History} disabled>
          {text.call.replayStarts}
        </Button>
      );
    case "ready":
      return (
        <>
          <Button icon={Scissors} onClick={startOrShow}>
            {text.call.makeClip}
          </Button>
          <Button kind="quiet" onClick={() => stopReplay().catch(toastFailure)}>
            {text.call.stopReplay}
          </Button>
        </>
      );
  }
}
