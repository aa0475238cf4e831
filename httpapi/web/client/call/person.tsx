import { MicOff, UserRound, Volume2 } from "lucide";
import { Icon } from "../parts/icon";
import { Menu, MenuItem } from "../parts/menu";
import { Range } from "../parts/range";
import { toastFailure } from "../parts/toast";
import { call } from "../state/call";
import { nameIn } from "../state/nickname";
import { may } from "../state/permission";
import { showProfile } from "../state/profile";
import { outranks } from "../state/rank";
import type { User } from "../state/user";
import { peopleInCall } from "../state/voice";
import { callText } from "../text/calling";
import { command } from "../wire/connection";
import * as css from "./person.module.css";
import { setVolume, volumeOf } from "./preference";

interface Props {
  user: User;
  anchor: Element;
  onClose: () => void;
}

/** The menu for a person in the call: his volume, his profile, and muting him for everybody. */
export function PersonMenu({ user, anchor, onClose }: Props) {
  const current = call.value;
  const name = nameIn(current?.community, user);
  const mayMute =
    current?.community &&
    may("MUTE_PARTICIPANT", { id: current.where.id, communityId: current.community }) &&
    outranks(current.community, user.id);
  const isMuted = current && peopleInCall(current.where).find(({ id }) => id === user.id)?.isServerMuted;
  const toggleMuted = () => {
    if (!current) return;
    const payload = { channelId: current.where.id, participantIdentity: user.id, mute: !isMuted };
    command("voice.mute", payload).catch(toastFailure);
    onClose();
  };
  return (
    <Menu anchor={anchor} label={name} onClose={onClose}>
      <div class={css.volume}>
        <Icon of={Volume2} />
        <Range
          label={callText.volumeOf(name)}
          min={0}
          max={200}
          step={5}
          value={Math.round(volumeOf(user.id) * 100)}
          format={(percent) => `${percent}%`}
          onInput={(percent) => setVolume(user.id, percent / 100)}
        />
      </div>
      <MenuItem
        icon={UserRound}
        onClick={() => {
          onClose();
          showProfile(user.id, anchor, current?.community);
        }}
      >
        {callText.profile}
      </MenuItem>
      {mayMute && (
        <MenuItem icon={MicOff} danger={!isMuted} onClick={toggleMuted}>
          {isMuted ? callText.letSpeak : callText.silence}
        </MenuItem>
      )}
    </Menu>
  );
}
