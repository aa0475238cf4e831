import { Range } from "../parts/range";
import { Row } from "../parts/rows";
import { changePreference, preference } from "../state/call-preference";
import { soundTexts } from "../text/sounds";

export const SoundboardVolume = () => (
  <Row title={soundTexts.volume} hint={soundTexts.volumeHint}>
    <Range
      label={soundTexts.volume}
      min={0}
      max={100}
      step={5}
      value={Math.round(preference.value.soundboardVolume * 100)}
      format={(percent) => `${percent}%`}
      onInput={(percent) => changePreference({ soundboardVolume: percent / 100 })}
    />
  </Row>
);
