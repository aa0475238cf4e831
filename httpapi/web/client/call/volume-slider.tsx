import { Range } from "../parts/range";
import { percent } from "../text/format";

interface Props {
  label: string;
  min?: number;
  max: number;
  value: number;
  onInput: (volume: number) => void;
}

/** A slider for a volume, which shows 1 as 100%. */
export const VolumeSlider = ({ label, min = 0, max, value, onInput }: Props) => (
  <Range
    label={label}
    min={min * 100}
    max={max * 100}
    step={5}
    value={Math.round(value * 100)}
    format={(shown) => percent(shown / 100)}
    onInput={(shown) => onInput(shown / 100)}
  />
);
