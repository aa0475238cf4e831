import { useRef } from "preact/hooks";
import { TextField } from "../parts/field";
import type { Values } from "../parts/form";
import type { Failure } from "../sdk/failure";
import { text } from "../text";
import { explain } from "../text/failure";
import * as css from "./event.module.css";
import { isComplete, type Period, startingAt } from "./time";

interface Props {
  period: Period;
  needsEnd: boolean;
  errors: Values;
  onChange: (period: Period) => void;
}

export function PeriodFields({ period, needsEnd, errors, onChange }: Props) {
  // The start is empty between two digits, as after the 0 of 05. The length comes from before that.
  const measured = useRef(period);
  if (isComplete(period.start) || period.end !== measured.current.end) measured.current = period;
  return (
    <div class={css.pair}>
      <TextField
        type="datetime-local"
        name="start"
        label={text.event.startTime}
        required
        value={period.start}
        error={errors.start}
        onInput={({ currentTarget }) => onChange(startingAt(measured.current, currentTarget.value))}
      />
      <TextField
        type="datetime-local"
        name="end"
        label={needsEnd ? text.event.endTime : text.event.optionalEndTime}
        required={needsEnd}
        value={period.end}
        error={errors.end}
        onInput={({ currentTarget }) => onChange({ ...period, end: currentTarget.value })}
      />
    </div>
  );
}

const fieldsByReason: Values = {
  EVENT_IN_PAST: "start",
  NONEXISTENT_TIME: "start",
  END_BEFORE_START: "end",
  EVENT_NEEDS_END: "end",
};

/** The `explainFields` of a form with these fields. */
export function explainPeriod(failure: Failure): Values {
  const field = fieldsByReason[failure.errorCode ?? ""];
  return field ? { [field]: explain(failure) } : {};
}
