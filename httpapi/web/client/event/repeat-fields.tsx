import { useMemo } from "preact/hooks";
import * as choice from "../parts/choice.module.css";
import { Field, TextField } from "../parts/field";
import { SelectField } from "../parts/select";
import { useId } from "../parts/use-id";
import type { ScheduledEvent } from "../sdk/types";
import { text } from "../text";
import { weekdayName } from "../text/format";
import { type Draft, inTimeZone, keptRepeat, mayLoseDates } from "./draft";
import * as css from "./event.module.css";
import { describeRepeat, hasWeekdays, repeatChoices, weekdayOf } from "./repeat";
import { asUtc, isComplete, ownTimeZone, zoneName } from "./time";

interface Props {
  draft: Draft;
  initial: Draft;
  event?: ScheduledEvent;
  lastDateError?: string;
  onChange: (fields: Partial<Draft>) => void;
}

/** The time zone and the rule, which together decide the further dates. */
export function RepeatFields({ draft, initial, event, lastDateError, onChange }: Props) {
  // The browser's list has only one name for each zone.
  const zones = useMemo(
    () => [...new Set([...Intl.supportedValuesOf("timeZone"), "UTC", ownTimeZone(), initial.timeZone])].sort(),
    [initial],
  );
  const start = isComplete(draft.start) ? draft.start : initial.start;
  const rules = repeatChoices(start, draft.repeat, draft.weekdays);
  if (draft.keptRule) rules[keptRepeat] = draft.keptRule;
  const repeatsInUtc = event?.schedule.repeat && initial.timeZone === "UTC" && draft.timeZone === "UTC";
  return (
    <div class={css.pair}>
      <SelectField
        label={text.event.timeZone}
        hint={repeatsInUtc ? text.event.utcHint : text.event.timeZoneHint}
        options={zones.map((value) => ({ value, name: zoneName(value) }))}
        value={draft.timeZone}
        onChange={(timeZone) => onChange(inTimeZone(draft, timeZone, event))}
      />
      <SelectField
        label={text.event.repeat}
        hint={mayLoseDates(draft, event) ? text.event.mayLoseDates : event?.exceptions && text.event.resetsDates}
        options={Object.entries(rules).map(([value, rule]) => ({ value, name: describeRepeat(rule, start) }))}
        value={draft.repeat}
        onChange={(repeat) => onChange({ repeat })}
      />
      {hasWeekdays(draft.repeat) && (
        <Weekdays
          startDay={weekdayOf(asUtc(start))}
          days={draft.weekdays}
          onChange={(weekdays) => onChange({ weekdays })}
        />
      )}
      {rules[draft.repeat] && (
        <TextField
          type="date"
          name="lastDate"
          label={text.event.lastDate}
          value={draft.lastDate}
          error={lastDateError}
          onInput={({ currentTarget }) => onChange({ lastDate: currentTarget.value })}
        />
      )}
    </div>
  );
}

interface WeekdaysProps {
  /** It can't be turned off. */
  startDay: number;
  days: number[];
  onChange: (days: number[]) => void;
}

const week = [0, 1, 2, 3, 4, 5, 6];

function Weekdays({ startDay, days, onChange }: WeekdaysProps) {
  const id = useId();
  const isChosen = (day: number) => day === startDay || days.includes(day);
  const toggle = (toggled: number) => {
    const chosen = week.filter((day) => isChosen(day) !== (day === toggled));
    onChange(chosen.length > 1 ? chosen : []);
  };
  return (
    <Field label={text.event.weekdays} id={id}>
      <span id={id} class={`${choice.choice} ${css.weekdays}`} role="group" aria-label={text.event.weekdays}>
        {week.map((day) => (
          <label key={day}>
            <input
              type="checkbox"
              aria-label={weekdayName(day)}
              checked={isChosen(day)}
              disabled={day === startDay}
              onChange={() => toggle(day)}
            />
            <span>{weekdayName(day, "short")}</span>
          </label>
        ))}
      </span>
    </Field>
  );
}
