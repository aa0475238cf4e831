import { Trash2 } from "lucide";
import { useState } from "preact/hooks";
import { Button, IconButton } from "../parts/button";
import { openConfirm } from "../parts/confirm";
import { TextArea } from "../parts/field";
import { Form, FormActions } from "../parts/form";
import { useKeptFocus } from "../parts/kept-focus";
import { maxMemberNote } from "../sdk/limits";
import type { MemberRecord } from "../sdk/types";
import { UndoNote } from "../settings/undo-note";
import { offerUndo } from "../settings/undo-offer";
import { me } from "../state/me";
import { nameHere } from "../state/nickname";
import { mayInCommunity } from "../state/permission";
import { authorOf } from "../state/user";
import { text } from "../text";
import { moment } from "../text/format";
import { command } from "../wire/connection";
import { PlainText } from "./report-entry";
import * as css from "./reports.module.css";

interface Props {
  communityId: string;
  record: MemberRecord;
  onChange: () => void;
}

/** What moderators have written about a user, and the form for another note. */
export function MemberNotes({ communityId, record: { userId, notes }, onChange }: Props) {
  const [draft, setDraft] = useState("");
  const add = async () => {
    await command("moderation.addNote", { communityId, userId, text: draft });
    setDraft("");
    onChange();
  };
  const confirmDeletion = (noteId: string) =>
    openConfirm({
      title: text.report.deleteMemberNoteTitle,
      note: <UndoNote by="staff" />,
      button: text.report.deleteMemberNote,
      action: () =>
        command("moderation.deleteNote", { communityId, noteId })
          .then(() => offerUndo(communityId, noteId, { onRestored: onChange }))
          .finally(onChange),
    });
  return (
    <div class={css.list} {...useKeptFocus<HTMLDivElement>()}>
      {notes.map((note) => (
        <article key={note.id} class={css.entry}>
          <header>
            <b>{nameHere(authorOf(note))}</b>
            <time dateTime={note.createdAt}>{moment(note.createdAt)}</time>
            {(note.authorId === me.value?.id || mayInCommunity("UPDATE_COMMUNITY", communityId)) && (
              <IconButton icon={Trash2} label={text.report.deleteMemberNote} onClick={() => confirmDeletion(note.id)} />
            )}
          </header>
          <PlainText>{note.text}</PlainText>
        </article>
      ))}
      <Form submit={add}>
        {({ errors }) => (
          <>
            <TextArea
              name="text"
              label={text.report.newNote}
              hint={text.report.noteHint}
              error={errors.text}
              rows={2}
              maxLength={maxMemberNote}
              required
              value={draft}
              onInput={(event) => setDraft(event.currentTarget.value)}
            />
            <FormActions>
              <Button type="submit">{text.report.addNote}</Button>
            </FormActions>
          </>
        )}
      </Form>
    </div>
  );
}
