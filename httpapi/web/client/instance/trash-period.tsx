import { Button } from "../parts/button";
import { LoadError } from "../parts/load-error";
import * as page from "../parts/page.module.css";
import { formatDays } from "../parts/period";
import { SelectField } from "../parts/select";
import { toastFailure } from "../parts/toast";
import { useRead } from "../parts/use-load";
import { useDraft } from "../settings/draft";
import { Heading } from "../settings/heading";
import { confirmed } from "../settings/reauthenticate";
import { me } from "../state/me";
import { isServerOwner } from "../state/permission";
import { text } from "../text";

/** The setting for how long deleted items can be restored. */
export function TrashPeriod() {
  const settings = useRead("settings", "trash.settings", {});
  const draft = useDraft({ days: settings.value?.days ?? 0 });
  if (!settings.value) return <LoadError of={settings} />;
  const { days } = draft.values;
  const choices = [...new Set([0, 1, 7, 14, 30, 90, settings.value.days, days])].sort((a, b) => a - b);
  const save = async () => {
    settings.set(await confirmed(() => draft.save("trash.configure", {})));
    draft.reset();
  };
  return (
    <>
      <Heading>{text.trash.title}</Heading>
      <div class={page.form}>
        <SelectField
          label={text.trash.period}
          hint={text.trash.periodHint}
          value={`${days}`}
          options={choices.map((n) => ({ value: `${n}`, name: n === 0 ? text.trash.dontKeep : formatDays(n) }))}
          onChange={(value) => draft.set({ days: Number(value) })}
          disabled={!isServerOwner(me.value)}
        />
        {draft.bar.changes > 0 && <Button onClick={() => save().catch(toastFailure)}>{text.trash.changePeriod}</Button>}
      </div>
    </>
  );
}
