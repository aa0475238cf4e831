import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { Form, type Values } from "../parts/form";
import { SelectField } from "../parts/select";
import { toastFailure } from "../parts/toast";
import { maxStatus } from "../sdk/limits";
import { me, updateProfile } from "../state/me";
import { text } from "../text";
import { moment, quantity, startOfDay } from "../text/format";

const hour = 3600;

/** The server refuses less than a minute. */
const secondsUntil = (time: Date) => Math.max(60, Math.round((time.getTime() - Date.now()) / 1000));

/** When a status can be cleared. A current expiry comes first, so that editing the text doesn't move it. */
const expiries = (current?: string) => [
  ...(current ? [{ value: "current", name: moment(current), seconds: () => secondsUntil(new Date(current)) }] : []),
  { value: "halfHour", name: quantity(30, "minute"), seconds: () => hour / 2 },
  { value: "hour", name: quantity(1, "hour"), seconds: () => hour },
  { value: "hours", name: quantity(4, "hour"), seconds: () => 4 * hour },
  { value: "today", name: text.account.statusToday, seconds: () => secondsUntil(startOfDay(-1)) },
  { value: "week", name: quantity(1, "week"), seconds: () => 7 * 24 * hour },
  { value: "never", name: text.account.statusNever, seconds: () => null },
];

/** The dialog that sets the text below the user's name. */
export function CustomStatus({ onClose }: { onClose: () => void }) {
  const [before] = useState(me.peek()); // the status can expire while the dialog is open
  const current = (before?.status && before.statusExpiresAt) || undefined;
  const [expiry, setExpiry] = useState(current ? "current" : before?.status ? "never" : "today");
  const options = expiries(current);
  const save = ({ status = "" }: Values) =>
    updateProfile({ status, statusSeconds: options.find(({ value }) => value === expiry)?.seconds() }).then(onClose);
  return (
    <Dialog title={text.common.customStatus} onClose={onClose}>
      <Form submit={save}>
        {({ errors, busy }) => (
          <>
            <TextField
              name="status"
              label={text.account.status}
              error={errors.status}
              defaultValue={before?.status ?? ""}
              placeholder={text.account.statusExample}
              autocomplete="off"
              maxLength={maxStatus}
            />
            <SelectField label={text.account.statusExpiry} options={options} value={expiry} onChange={setExpiry} />
            <DialogActions>
              {before?.status ? (
                <Button kind="quiet" onClick={() => updateProfile({ status: "" }).then(onClose, toastFailure)}>
                  {text.account.clearStatus}
                </Button>
              ) : (
                <Button kind="quiet" onClick={onClose}>
                  {text.common.cancel}
                </Button>
              )}
              <Button kind="primary" type="submit" disabled={busy}>
                {text.common.save}
              </Button>
            </DialogActions>
          </>
        )}
      </Form>
    </Dialog>
  );
}
