import { Range } from "../parts/range";
import { Row } from "../parts/rows";
import { changePreference, preference } from "../state/call-preference";
import { text } from "../text";

export const SoundboardVolume = () => (
  <Row title={text.sound.volume} hint={text.sound.volumeHint}>
    <Range
      label={text.sound.volume}
      min={0}
      max={100}
      step={5}
      value={Math.round(preference.value.soundboardVolume * 100)}
      format={(percent) => `${percent}%`}
      onInput={(percent) => changePreference({ soundboardVolume: percent / 100 })}
    />
  </Row>
);
