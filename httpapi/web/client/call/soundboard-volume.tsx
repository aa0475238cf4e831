import { Row } from "../parts/rows";
import { changePreference, preference } from "../state/call-preference";
import { text } from "../text";
import { VolumeSlider } from "./volume-slider";

export const SoundboardVolume = () => (
  <Row title={text.sound.volume} hint={text.sound.volumeHint}>
    <VolumeSlider
      label={text.sound.volume}
      max={1}
      value={preference.value.soundboardVolume}
      onInput={(soundboardVolume) => changePreference({ soundboardVolume })}
    />
  </Row>
);
