import { TextArea } from "../parts/field";
import { maxReason } from "../sdk/limits";
import { text } from "../text";
import * as css from "./reason.module.css";

interface Props {
  label: string;
  value: string;
  onChange: (reason: string) => void;
  error?: string;
}

/** The field for a moderator's reason, with buttons for common reasons. */
export const ReasonField = ({ label, value, onChange, error }: Props) => (
  <div class={css.reason}>
    <TextArea
      name="reason"
      label={label}
      rows={2}
      maxLength={maxReason}
      value={value}
      error={error}
      onInput={(event) => onChange(event.currentTarget.value)}
    />
    <div class={css.usual}>
      {Object.values(text.moderation.reasons).map((reason) => (
        <button key={reason} type="button" aria-pressed={value === reason} onClick={() => onChange(reason)}>
          {reason}
        </button>
      ))}
    </div>
  </div>
);
