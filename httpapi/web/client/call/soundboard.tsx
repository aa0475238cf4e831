import { Music, Square } from "lucide";
import { useEffect, useState } from "preact/hooks";
import { toastNotPlayed } from "../expression/sound-preview";
import { Button } from "../parts/button";
import { Dialog } from "../parts/dialog";
import { TextField } from "../parts/field";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import { openDialog } from "../parts/open";
import { Rows } from "../parts/rows";
import type { Sound } from "../sdk/types";
import { call, lacksInCall } from "../state/call";
import { fold } from "../state/match";
import { mayInCommunity } from "../state/permission";
import { soundsIn } from "../state/sound";
import { text } from "../text";
import * as css from "./soundboard.module.css";
import { obstacle, playing, playSound, prepareSoundboard, stopSound } from "./soundboard-player";
import { SoundboardVolume } from "./soundboard-volume";

const mostWithoutSearch = 12;

/** The dialog from which the user plays sounds into their call. A sound goes on when it closes. */
function Soundboard({ communityId, onClose }: { communityId: string; onClose: () => void }) {
  const list = soundsIn(communityId);
  const [query, setQuery] = useState("");
  const sounds = list.value ?? [];
  const found = sounds.filter(({ name }) => fold(name).includes(fold(query.trim())));
  const mayAdd = mayInCommunity("CREATE_SOUNDBOARD_SOUND", communityId);
  const hasLeft = call.value?.community !== communityId;
  const canPlay = sounds.length > 0 && !obstacle.value;
  useEffect(() => {
    if (hasLeft) onClose();
    else if (canPlay) void prepareSoundboard();
  }, [hasLeft, canPlay]);
  return (
    <Dialog title={text.call.soundboard} wide onClose={onClose}>
      <LoadError of={list} />
      {obstacle.value && <p role="alert">{text.sound.obstacles[obstacle.value]}</p>}
      {(sounds.length > mostWithoutSearch || query) && (
        <TextField
          name="query"
          type="search"
          label={text.sound.search}
          value={query}
          autocomplete="off"
          onInput={(event) => setQuery(event.currentTarget.value)}
        />
      )}
      <div class={css.sounds}>
        {list.value?.length === 0 && (
          <p>
            {text.sound.none} {!mayAdd && text.sound.askModerator}
          </p>
        )}
        {sounds.length > 0 && found.length === 0 && <p>{text.sound.noneFound}</p>}
        {found.map((sound) => (
          <SoundButton key={sound.id} sound={sound} />
        ))}
      </div>
      <p class={css.actions}>
        <Button icon={Square} aria-disabled={!playing.value} onClick={stopSound}>
          {text.sound.stop}
        </Button>
        {mayAdd && (
          <a href={`/c/${communityId}/settings/soundboard`} onClick={onClose}>
            {text.sound.manage}
          </a>
        )}
      </p>
      <Rows>
        <SoundboardVolume />
      </Rows>
    </Dialog>
  );
}

function SoundButton({ sound }: { sound: Sound }) {
  const isPlaying = playing.value?.soundId === sound.id;
  const toggle = () => (isPlaying ? stopSound() : playSound(sound).catch(toastNotPlayed));
  return (
    <button
      type="button"
      class={css.sound}
      aria-label={sound.name}
      title={sound.name}
      aria-pressed={isPlaying}
      disabled={!!obstacle.value}
      onClick={toggle}
    >
      <span class={css.emoji}>{isPlaying ? <Icon of={Square} /> : (sound.emoji ?? <Icon of={Music} />)}</span>
      <span class={css.name} dir="auto">
        {sound.name}
      </span>
    </button>
  );
}

/** Sounds belong to a community, so calls in DMs have none. */
export const hasSoundboard = () => !!call.value?.community && !lacksInCall("READ_SOUNDBOARD_SOUND");

export const openSoundboard = () => openDialog(Soundboard, { communityId: call.value?.community ?? "" });
