import { useState } from "preact/hooks";
import { ReasonField } from "../manage/reason";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { Form } from "../parts/form";
import { panel } from "../state/panel";
import { channelAround } from "../state/thread-name";
import { text } from "../text";
import { forum as words } from "../text/forum";
import { manage } from "../text/managing";
import { command } from "../wire/connection";
import type { Message } from "../wire/types";

/** The dialog in which a moderator deletes a post, or the name and the replies of a thread. */
export default function RemoveThread({ first, onClose }: { first: Message; onClose: () => void }) {
  const [reason, setReason] = useState("");
  const isPost = !!channelAround(first)?.forum;
  const title = isPost ? words.deletePost : words.deleteThread;
  const submit = async () => {
    await command("thread.remove", { parentMessageId: first.id, reason: reason.trim() || undefined });
    onClose();
    const open = panel.peek();
    if (open?.show === "thread" && open.parentId === first.id) panel.value = undefined;
  };
  return (
    <Dialog title={title} onClose={onClose}>
      <Form submit={submit}>
        {({ busy }) => (
          <>
            <p>{isPost ? words.deleteNote(first.extra?.thread?.name || words.untitled) : words.deleteThreadNote}</p>
            <ReasonField label={manage.reason} value={reason} onChange={setReason} />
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
