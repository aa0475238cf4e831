import { HeadphoneOff, Headphones, Mic, MicOff } from "lucide";
import { IconButton } from "../parts/button";
import { call, deafened, muted, silenced, toggleDeafened, toggleMuted } from "../state/call";
import { addShortcut } from "../state/shortcut";
import { text } from "../text";

const muteKeys = "Ctrl+Shift+M";
const deafenKeys = "Ctrl+Shift+D";

/** The buttons that mute and deafen the user. They also work before a call. */
export const VoiceButtons = () => (
  <>
    <MuteButton />
    <IconButton
      icon={deafened.value ? HeadphoneOff : Headphones}
      label={deafened.value ? text.call.undeafen : text.call.deafen}
      shortcut={deafenKeys}
      pressed={deafened.value}
      onClick={toggleDeafened}
    />
  </>
);

export function MuteButton() {
  const isMuted = muted.value || silenced.value;
  const label = silenced.value ? text.call.silenced : muted.value ? text.call.unmute : text.call.mute;
  return (
    <IconButton
      icon={isMuted ? MicOff : Mic}
      label={label}
      shortcut={silenced.value ? undefined : muteKeys}
      pressed={isMuted}
      disabled={silenced.value}
      onClick={toggleMuted}
    />
  );
}

addShortcut(muteKeys, () => text.call.mute, toggleMuted);
addShortcut(
  deafenKeys,
  () => text.call.deafen,
  () => call.value && toggleDeafened(),
);
