import { ArrowLeft, Trash2 } from "lucide";
import { useEffect, useRef, useState } from "preact/hooks";
import { reportModerated } from "../moderation/moderated";
import { Button } from "../parts/button";
import { openConfirm } from "../parts/confirm";
import { TextField } from "../parts/field";
import * as css from "../parts/page.module.css";
import { Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { toast } from "../parts/toast";
import { Failure } from "../sdk/failure";
import { maxAutoModRuleName } from "../sdk/limits";
import type { AutoModRule } from "../sdk/types";
import { useDraft } from "../settings/draft";
import { SaveBar } from "../settings/save-bar";
import { withUndoNote } from "../settings/undo-note";
import { offerUndo } from "../settings/undo-offer";
import { text } from "../text";
import { explainRule } from "../text/failure";
import { command } from "../wire/connection";
import { DryRunSection } from "./automod-dry-run";
import { Actions, type FieldsProps, Scope, Trigger } from "./automod-fields";

interface Props {
  communityId: string;
  /** The id is empty for a new rule. */
  stored: AutoModRule;
  onClose: () => Promise<void>;
}

/** The form for one AutoMod rule. */
export function RuleEditor({ communityId, stored, onClose }: Props) {
  const draft = useDraft(stored);
  const { values: rule, set: change } = draft;
  const [errors, setErrors] = useState<FieldsProps["errors"]>({});
  const [resets, setResets] = useState(0);
  const root = useRef<HTMLDivElement>(null);
  useEffect(() => root.current?.querySelector<HTMLElement>("[aria-invalid=true]")?.focus(), [errors]);

  const ruleId = stored.id;
  const { changes } = draft.bar;
  const showingErrors = <T,>(request: Promise<T>) => {
    setErrors({});
    return request.catch((failure) => {
      if (failure instanceof Failure) setErrors(errorsOf(failure));
      throw failure;
    });
  };
  const save = async () => {
    await showingErrors(
      ruleId ? draft.save("automod.update", { communityId, ruleId }) : command("automod.create", { communityId, rule }),
    );
    await onClose();
    toast(text.autoMod.saved);
  };
  /** The bar would go on showing an error that the user has corrected at its field. */
  const saveFromBar = () =>
    save().catch((failure: Failure) => {
      if (!failure.details?.brokenRules) throw failure;
    });
  const reset = () => {
    draft.reset();
    setErrors({});
    setResets(resets + 1);
  };
  const confirmDelete = () =>
    openConfirm({
      title: text.autoMod.removeTitle,
      note: withUndoNote(text.autoMod.removeNote(stored.name)),
      button: text.autoMod.remove,
      action: () =>
        command("automod.delete", { communityId, ruleId })
          .then(() => offerUndo(communityId, ruleId, { onRestored: () => reportModerated({ communityId }) }))
          .then(onClose),
    });
  const fields = { communityId, rule, change, errors };
  return (
    <div ref={root} class={css.form}>
      <p>
        <Button kind="quiet" icon={ArrowLeft} disabled={changes > 0} onClick={onClose}>
          {text.autoMod.allRules}
        </Button>
      </p>
      <TextField
        name="name"
        label={text.autoMod.name}
        error={errors.name}
        value={rule.name}
        maxLength={maxAutoModRuleName}
        autocomplete="off"
        onInput={(event) => change({ name: event.currentTarget.value })}
      />
      <Rows>
        <SwitchRow
          label={text.autoMod.enabled}
          hint={text.autoMod.kinds[rule.kind].hint}
          checked={rule.enabled}
          onChange={(enabled) => change({ enabled })}
        />
      </Rows>
      <Trigger key={resets} {...fields} />
      {rule.kind !== "ALLOWANCE" && (
        <DryRunSection rule={rule} run={() => showingErrors(command("automod.dryRun", { communityId, rule }))} />
      )}
      <Actions {...fields} />
      <Scope {...fields} />
      {ruleId && (
        <p>
          <Button kind="danger" icon={Trash2} onClick={confirmDelete}>
            {text.autoMod.remove}
          </Button>
        </p>
      )}
      <SaveBar
        changes={ruleId ? changes : Math.max(1, changes)}
        onUndo={ruleId ? reset : onClose}
        onSave={saveFromBar}
      />
    </div>
  );
}

function errorsOf({ details: { brokenRules: [broken] = [], entry } }: Failure): FieldsProps["errors"] {
  if (!broken) return {};
  const { field, rule, limit = 0 } = broken;
  if (entry) {
    const explainEntry = text.autoMod.badEntry[rule as keyof typeof text.autoMod.badEntry];
    return { [field]: rule === "maxLength" ? text.autoMod.entryTooLong({ entry, count: limit }) : explainEntry(entry) };
  }
  if (rule === "arrayMaxSize") return { [field]: text.autoMod.tooMany(limit) };
  return { [field]: { block: text.autoMod.needsAction, words: text.autoMod.needsWords }[field] ?? explainRule(broken) };
}
