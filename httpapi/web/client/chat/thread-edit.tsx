import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { Form, type Values } from "../parts/form";
import { maxThreadName } from "../sdk/limits";
import type { Message } from "../sdk/types";
import { useEdit } from "../settings/edit";
import { channelAround, moderatesThread } from "../state/thread-name";
import { text } from "../text";
import { existingTags, TagField } from "./tags";

/** The dialog that names a thread, or changes the title and the tags of a post. */
export function EditThread({ first, onClose }: { first: Message; onClose: () => void }) {
  const thread = first.extra?.thread;
  const forum = channelAround(first)?.forum;
  const [changedTags, setTags] = useState<string[]>();
  const edit = useEdit(thread ?? {});
  const submit = async ({ name }: Values) => {
    await edit(
      "thread.update",
      { parentMessageId: first.id },
      { name, ...(changedTags && { tagIds: existingTags(forum, changedTags) }) },
    );
    onClose();
  };
  return (
    <Dialog
      title={forum ? text.forum.editPost : thread?.name ? text.forum.renameThread : text.forum.nameThread}
      onClose={onClose}
    >
      <Form submit={submit}>
        {({ errors, busy }) => (
          <>
            <TextField
              name="name"
              label={forum ? text.forum.title : text.forum.threadName}
              defaultValue={thread?.name}
              error={errors.name}
              required
              maxLength={maxThreadName}
              autocomplete="off"
            />
            {forum && (
              <TagField
                forum={forum}
                moderates={moderatesThread(first)}
                chosen={existingTags(forum, changedTags ?? thread?.tagIds)}
                onChange={setTags}
              />
            )}
            <DialogActions>
              <Button kind="quiet" onClick={onClose}>
                {text.common.cancel}
              </Button>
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
