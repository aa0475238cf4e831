import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { toastFailure } from "../parts/toast";
import { maxGroupMembers, maxGroupName } from "../sdk/limits";
import { addToGroup, groupOf, writeTo } from "../state/group";
import { text } from "../text";
import * as css from "./new-message.module.css";
import { PeoplePicker } from "./picker";

interface Props {
  onClose: () => void;
  /** The first text of the search field. */
  name?: string;
}

/** The dialog in which the user chooses people and opens a conversation with them. */
export function NewMessage({ name, onClose }: Props) {
  const [chosen, setChosen] = useState<string[]>([]);
  const isGroup = chosen.length > 1;
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    const title = new FormData(event.currentTarget as HTMLFormElement).get("title") as string | null;
    await writeTo(chosen, title?.trim() || undefined).then(onClose, toastFailure);
  };
  return (
    <Dialog title={text.people.newMessage} onClose={onClose}>
      <form class={css.form} onSubmit={submit}>
        <PeoplePicker chosen={chosen} onChange={setChosen} name={name} />
        {isGroup && (
          <TextField
            name="title"
            label={text.people.groupName}
            hint={text.people.groupNameHint}
            maxLength={maxGroupName}
          />
        )}
        <Submit chosen={chosen.length} limit={maxGroupMembers - 1}>
          {isGroup ? text.people.beginGroup : text.people.write}
        </Submit>
      </form>
    </Dialog>
  );
}

/** The dialog that adds people to a group. */
export function AddPeople({ groupId, onClose }: { groupId: string; onClose: () => void }) {
  const [chosen, setChosen] = useState<string[]>([]);
  const members = groupOf(groupId)?.members.map(({ userId }) => userId) ?? [];
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    await addToGroup(groupId, chosen).then(onClose, toastFailure);
  };
  return (
    <Dialog title={text.people.addPeople} onClose={onClose}>
      <form class={css.form} onSubmit={submit}>
        <PeoplePicker chosen={chosen} onChange={setChosen} without={members} />
        <Submit chosen={chosen.length} limit={maxGroupMembers - members.length}>
          {text.people.add}
        </Submit>
      </form>
    </Dialog>
  );
}

/** The submit button, and an error message if too many people are chosen. */
const Submit = ({ chosen, limit, children }: { chosen: number; limit: number; children: string }) => (
  <DialogActions>
    {chosen > limit && <p role="alert">{text.people.tooMany(maxGroupMembers)}</p>}
    <Button type="submit" kind="primary" disabled={chosen === 0 || chosen > limit}>
      {children}
    </Button>
  </DialogActions>
);
