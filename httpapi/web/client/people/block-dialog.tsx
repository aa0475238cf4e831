import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { toastFailure } from "../parts/toast";
import { block } from "../state/block";
import { nameOf, type User } from "../state/user";
import { text } from "../text";

/** Explains what blocking does, and asks the user to confirm it. */
export function BlockDialog({ user, onClose }: { user: User; onClose: () => void }) {
  return (
    <Dialog title={text.people.blockTitle(nameOf(user))} onClose={onClose}>
      <p>{text.people.blockText}</p>
      <DialogActions>
        <Button onClick={onClose}>{text.common.cancel}</Button>
        <Button kind="danger" onClick={() => block(user.id).then(onClose, toastFailure)}>
          {text.people.blockNow}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
