import { reportModerated } from "../moderation/moderated";
import * as css from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { Select } from "../parts/select";
import { SwitchRow } from "../parts/switch";
import type { RaidSettings } from "../sdk/types";
import { useDraft } from "../settings/draft";
import { SaveBar } from "../settings/save-bar";
import { text } from "../text";
import { formatDuration } from "../text/duration";
import type { ProtectionProps } from "./raids";

const [minute, hour, day] = [60, 3600, 86_400];

export const lockdownDurations = [10 * minute, hour, 6 * hour, day, 7 * day];

/** The settings for detecting raids, and the verification level. */
export function RaidSettingsForm({ communityId, protection: { settings }, onChange }: ProtectionProps) {
  const draft = useDraft(settings);
  const current = draft.values;
  const save = async () => {
    onChange(await draft.save("raid.updateSettings", { communityId }));
    draft.reset();
    reportModerated({ communityId });
  };
  const edit = (key: keyof RaidSettings) => (value: number | boolean) => draft.set({ [key]: value });
  const field = (key: Exclude<keyof RaidSettings, "pauseInvites" | "holdNewcomers" | "holdReported">) => ({
    label: text.raid[key],
    value: current[key],
    onChange: edit(key),
  });
  return (
    <>
      <section class={css.section}>
        <h2>{text.raid.detection}</h2>
        <p class={css.note}>{text.raid.detectionNote}</p>
        <Rows>
          <NumberRow {...field("joinThreshold")} choices={[0, 5, 10, 20, 50, 100, 250]} format={text.raid.accounts} />
          <NumberRow {...field("messageThreshold")} choices={[0, 3, 5, 10, 20, 50]} format={text.raid.accounts} />
          <NumberRow {...field("windowSeconds")} choices={[10, minute, 5 * minute, 15 * minute, hour]} />
          <SwitchRow label={text.raid.autoPause} checked={current.pauseInvites} onChange={edit("pauseInvites")} />
          <SwitchRow label={text.raid.autoHold} checked={current.holdNewcomers} onChange={edit("holdNewcomers")} />
          <NumberRow {...field("lockdownSeconds")} choices={lockdownDurations} />
        </Rows>
      </section>
      <section class={css.section}>
        <h2>{text.raid.verification}</h2>
        <p class={css.note}>{text.raid.verificationNote}</p>
        <Rows>
          <NumberRow {...field("minAccountSeconds")} choices={[0, 5 * minute, hour, day, 7 * day, 30 * day]} />
          <NumberRow {...field("minMemberSeconds")} choices={[0, minute, 10 * minute, hour, day]} />
        </Rows>
      </section>
      <section class={css.section}>
        <h2>{text.guard.reports}</h2>
        <Rows>
          <SwitchRow
            label={text.guard.holdReported}
            hint={text.guard.holdReportedHint}
            checked={current.holdReported}
            onChange={edit("holdReported")}
          />
        </Rows>
      </section>
      <SaveBar {...draft.bar} onSave={save} />
    </>
  );
}

interface NumberProps {
  label: string;
  /** 0 is "Off". A value that was set through the API is added. */
  choices: number[];
  value: number;
  onChange: (value: number) => void;
  format?: (value: number) => string;
}

export const NumberRow = ({ label, choices, value, onChange, format = formatDuration }: NumberProps) => (
  <Row title={label}>
    <Select
      label={label}
      options={[...new Set([...choices, value])]
        .sort((a, b) => a - b)
        .map((choice) => ({ value: `${choice}`, name: choice ? format(choice) : text.raid.off }))}
      value={`${value}`}
      onChange={(choice) => onChange(Number(choice))}
    />
  </Row>
);
