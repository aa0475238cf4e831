import { useState } from "preact/hooks";
import { ReasonField } from "../moderation/reason";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { Form } from "../parts/form";
import type { Message } from "../sdk/types";
import { withUndoNote } from "../settings/undo-note";
import { offerUndo } from "../settings/undo-offer";
import { panel } from "../state/panel";
import { channelAround } from "../state/thread-name";
import { text } from "../text";
import { command } from "../wire/connection";

/** The dialog in which a moderator deletes a post, or the name and the replies of a thread. */
export function RemoveThread({ first, onClose }: { first: Message; onClose: () => void }) {
  const [reason, setReason] = useState("");
  const isPost = !!channelAround(first)?.forum;
  const title = isPost ? text.forum.deletePost : text.forum.deleteThread;
  const submit = async () => {
    await command("thread.remove", { parentMessageId: first.id, reason: reason.trim() || undefined });
    onClose();
    offerUndo(channelAround(first)?.communityId, first.id);
    const open = panel.peek();
    if (open?.show === "thread" && open.parentId === first.id) panel.value = undefined;
  };
  return (
    <Dialog title={title} onClose={onClose}>
      <Form submit={submit}>
        {({ busy }) => (
          <>
            <p>
              {withUndoNote(
                isPost
                  ? text.forum.deleteNote(first.extra?.thread?.name || text.forum.untitled)
                  : text.forum.deleteThreadNote,
              )}
            </p>
            <ReasonField label={text.moderation.reason} value={reason} onChange={setReason} />
            <DialogActions>
              <Button kind="quiet" onClick={onClose}>
                {text.common.cancel}
              </Button>
              <Button kind="danger" type="submit" disabled={busy}>
                {title}
              </Button>
            </DialogActions>
          </>
        )}
      </Form>
    </Dialog>
  );
}
