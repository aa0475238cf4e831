import { Dialog, SubmitActions } from "../parts/dialog";
import { Form } from "../parts/form";
import { openDialog } from "../parts/open";
import * as css from "../parts/page.module.css";
import { formatDays } from "../parts/period";
import { Row, Rows } from "../parts/rows";
import { useLoad } from "../parts/use-load";
import { me } from "../state/me";
import { isServerOwner } from "../state/permission";
import { type Periods, previewRetention, type RetentionTarget, retentionStatus } from "../state/retention";
import { text } from "../text";

const kinds = { messageRetentionDays: "messages", fileRetentionDays: "files", logRetentionDays: "logEntries" } as const;
type Field = keyof typeof kinds;

/** Saves a form: immediately if it shortens no retention period, and otherwise if the user confirms it. */
export async function afterRetentionWarning(
  target: RetentionTarget,
  saved: Periods,
  changes: Periods,
  save: () => Promise<unknown>,
) {
  const shorter = (Object.keys(kinds) as Field[]).flatMap((field): Props["shorter"] => {
    const days = changes[field];
    return days && days < (saved[field] ?? Infinity) ? [[field, days]] : [];
  });
  const action = () => save().then(() => retentionStatus.invalidate());
  if (shorter.length > 0) openDialog(RetentionWarning, { target, shorter, action });
  else await action();
}

interface Props {
  target: RetentionTarget;
  shorter: [field: Field, days: number][];
  action: () => Promise<unknown>;
  onClose: () => void;
}

function RetentionWarning({ target, shorter, action, onClose }: Props) {
  const words = text.retention;
  const { value: preview, failure } = useLoad("statistics", "", () =>
    previewRetention(target, Object.fromEntries(shorter)),
  );
  const lossOf = (field: Field) => {
    if (!preview) return failure ? words.notCounted : words.counting;
    const { count, isMinimum } = preview[kinds[field]];
    if (count === 0) return isMinimum ? words.notCounted : words.noneFound;
    return (isMinimum ? words.deletesAtLeast : words.deletesAbout)[kinds[field]](count);
  };
  return (
    <Dialog title={words.shortenTitle} onClose={onClose}>
      <Form submit={() => action().then(onClose)}>
        {({ busy }) => (
          <>
            <div role="status">
              <Rows>
                {shorter.map(([field, days]) => (
                  <Row
                    key={field}
                    title={words.newPeriod({ setting: words.fields[field], duration: formatDays(days) })}
                    hint={lossOf(field)}
                  />
                ))}
              </Rows>
            </div>
            {!isServerOwner(me.value) && <p class={css.lead}>{words.onlyReadable}</p>}
            {preview?.hasPublicPages && <p class={css.lead}>{words.publicPages}</p>}
            <p class={css.lead}>{words.delay}</p>
            <SubmitActions
              label={words.shorten}
              kind="danger"
              disabled={busy || !(preview || failure)}
              onCancel={onClose}
            />
          </>
        )}
      </Form>
    </Dialog>
  );
}
