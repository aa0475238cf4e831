import { Button } from "../parts/button";
import { SelectField } from "../parts/select";
import { toast, toastFailure } from "../parts/toast";
import { useRead } from "../parts/use-load";
import { defaultFirstContacts, newAccountDivisor } from "../sdk/limits";
import { text } from "../text";
import { command } from "../wire/connection";
import { Warning } from "./storage-warnings";

/** With the last of these, a new account can write to a whole class. */
const usualLimits = [defaultFirstContacts, 60, 200];

const limits = (others: number) => ({ others, newAccounts: Math.ceil(others / newAccountDivisor) });

interface FieldProps {
  /** 0: no limit. */
  value: number;
  onChange: (value: number) => void;
  disabled: boolean;
}

export function FirstContactsField({ value, onChange, disabled }: FieldProps) {
  const choices = [...new Set([...usualLimits, value])].filter(Boolean).sort((a, b) => a - b);
  return (
    <SelectField
      label={text.firstContact.setting}
      hint={text.firstContact.hint}
      options={[
        ...choices.map((limit) => ({ value: String(limit), name: text.firstContact.choice(limits(limit)) })),
        { value: "0", name: text.firstContact.noLimit },
      ]}
      value={String(value)}
      onChange={(chosen) => onChange(Number(chosen))}
      disabled={disabled}
    />
  );
}

/** Asks the owners of an upgraded server, until one of them decides. */
export function FirstContactsOffer() {
  const settings = useRead("settings", "instance.settings", {});
  if (!settings.value || settings.value.firstContactsPerDay !== undefined) return null;
  const decide = (firstContactsPerDay: number) =>
    command("instance.update", { firstContactsPerDay }).then((saved) => {
      settings.set(saved);
      toast(text.form.saved);
    }, toastFailure);
  const choices = (
    <>
      <Button size="small" kind="primary" onClick={() => decide(defaultFirstContacts)}>
        {text.firstContact.turnOn}
      </Button>{" "}
      <Button size="small" onClick={() => decide(0)}>
        {text.firstContact.keepOff}
      </Button>
    </>
  );
  return (
    <Warning title={text.firstContact.offerTitle} help="first-contacts" action={choices}>
      {text.firstContact.offer(limits(defaultFirstContacts))}
    </Warning>
  );
}
