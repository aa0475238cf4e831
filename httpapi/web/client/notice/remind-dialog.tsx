import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Dialog, SubmitActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { Form, type Values } from "../parts/form";
import { toast, toastFailure } from "../parts/toast";
import { saveMessage } from "../state/saved";
import { text } from "../text";
import { clock, inputValueOf, moment } from "../text/format";
import { presets, problemOf } from "./reminder-time";
import * as css from "./saved.module.css";

interface Props {
  messageId: string;
  remindAt?: string | null;
  onClose: () => void;
}

/** Saves a message with a reminder, or changes the one that it has. */
export function RemindDialog({ messageId, remindAt, onClose }: Props) {
  const [isCustom, setCustom] = useState(false);
  const remind = async (at?: Date) => {
    await saveMessage(messageId, at);
    onClose();
    if (at) toast(text.saved.reminderSet(moment(at.toISOString())));
  };
  return (
    <Dialog key={isCustom} title={text.saved.remindMe} onClose={onClose}>
      {isCustom ? (
        <CustomTime
          first={remindAt ? new Date(remindAt) : presets.tomorrow(new Date())}
          remind={remind}
          onCancel={onClose}
        />
      ) : (
        <div class={css.presets}>
          {(Object.keys(presets) as (keyof typeof presets)[]).map((name) => (
            <Button key={name} onClick={() => remind(presets[name](new Date())).catch(toastFailure)}>
              {text.saved.presets[name]} <small>{clock(presets[name](new Date()).toISOString())}</small>
            </Button>
          ))}
          <Button onClick={() => setCustom(true)}>{text.saved.customTime}</Button>
          {remindAt && <Button onClick={() => remind().catch(toastFailure)}>{text.saved.removeReminder}</Button>}
        </div>
      )}
    </Dialog>
  );
}

function CustomTime(props: { first: Date; remind: (at: Date) => Promise<void>; onCancel: () => void }) {
  const [problem, setProblem] = useState<ReturnType<typeof problemOf>>();
  const submit = async ({ time = "" }: Values) => {
    const found = problemOf(time, new Date());
    setProblem(found);
    if (!found) await props.remind(new Date(time));
  };
  return (
    <Form submit={submit}>
      {({ errors, busy }) => (
        <>
          <TextField
            type="datetime-local"
            name="time"
            label={text.saved.dateAndTime}
            defaultValue={inputValueOf(props.first)}
            error={errors.time ?? (problem && text.saved.problems[problem])}
            required
          />
          <SubmitActions label={text.saved.setReminder} disabled={busy} onCancel={props.onCancel} />
        </>
      )}
    </Form>
  );
}
