import { Undo2, X } from "lucide";
import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Field } from "../parts/field";
import { Icon } from "../parts/icon";
import { useKeptFocus } from "../parts/kept-focus";
import { openDialog } from "../parts/open";
import { SelectField } from "../parts/select";
import { useId } from "../parts/use-id";
import { PersonPicker } from "../settings/person";
import { nameHere } from "../state/nickname";
import { userOf } from "../state/user";
import { language, text } from "../text";
import * as css from "./audit.module.css";
import { AuditEntries } from "./audit-entries";
import { labelsByKind } from "./audit-kinds";
import { UndoActions } from "./undo-actions";

/** The page with the audit log of a community, or without one, of the server. */
export function AuditLog({ communityId }: { communityId?: string }) {
  const [kinds, setKinds] = useState("");
  const alert = new URLSearchParams(location.search);
  const [actorId, setActorId] = useState(alert.get("actor") ?? undefined);
  const since = (actorId === alert.get("actor") && new Date(alert.get("since") ?? "").toJSON()) || undefined;
  const [userId, setUserId] = useState<string>();
  const options = kindOptions(labelsByKind(communityId ? text.audit.communityKinds : text.audit.serverKinds));
  return (
    <>
      <div class={css.filters}>
        <SelectField label={text.audit.kind} value={kinds} onChange={setKinds} options={options} />
        <UserFilter label={text.audit.actor} userId={actorId} onChange={setActorId} />
        <UserFilter label={text.audit.user} userId={userId} onChange={setUserId} />
      </div>
      {communityId && actorId && (
        <p class={css.undo}>
          <Button icon={Undo2} onClick={() => openDialog(UndoActions, { communityId, actorId, since })}>
            {text.undo.open}
          </Button>
        </p>
      )}
      <AuditEntries communityId={communityId} kinds={kinds} actorId={actorId} userId={userId} />
    </>
  );
}

/** Kinds with the same label, such as the ways to move a channel, are one option. */
function kindOptions(labels: Record<string, string>) {
  const kindsNamed = (name: string) => Object.keys(labels).filter((kind) => labels[kind] === name);
  const names = [...new Set(Object.values(labels))].sort((a, b) => a.localeCompare(b, language));
  return [{ value: "", name: text.audit.allKinds }, ...names.map((name) => ({ value: kindsNamed(name).join(), name }))];
}

interface FilterProps {
  label: string;
  userId: string | undefined;
  onChange: (userId?: string) => void;
}

/** It searches the whole server, because the log also names users who have left. */
function UserFilter({ label, userId, onChange }: FilterProps) {
  const id = useId();
  const name = userId ? nameHere(userOf(userId)) : "";
  return (
    <div {...useKeptFocus<HTMLDivElement>()}>
      {userId ? (
        <Field label={label} id={id}>
          <Button id={id} aria-label={text.audit.clearFilter(name)} onClick={() => onChange()}>
            <span class={css.chosen}>{name}</span>
            <Icon of={X} />
          </Button>
        </Field>
      ) : (
        <PersonPicker label={label} placeholder={text.audit.anyone} action={text.audit.filterBy} onPick={onChange} />
      )}
    </div>
  );
}
