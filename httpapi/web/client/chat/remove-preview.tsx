import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { toastFailure } from "../parts/toast";
import { text } from "../text";
import { command } from "../wire/connection";

interface Props {
  /** The id of the message. */
  id: string;
  link: string;
  /** The row of the message. It gets the focus, because the button that has opened the dialog disappears. */
  row: HTMLElement | null;
  onClose: () => void;
}

/** Asks whether to remove a link preview. */
export function RemovePreview({ id, link, row, onClose }: Props) {
  const remove = () => {
    onClose();
    row?.focus({ preventScroll: true });
    command("preview.remove", { id, link }).catch(toastFailure);
  };
  return (
    <Dialog title={text.preview.removeTitle} onClose={onClose}>
      <p>{text.preview.removeText}</p>
      <DialogActions>
        <Button onClick={onClose}>{text.common.cancel}</Button>
        <Button kind="danger" onClick={remove}>
          {text.preview.remove}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
