import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import * as css from "../parts/page.module.css";
import { toastFailure } from "../parts/toast";
import type { Category, Channel } from "../sdk/types";
import { afterWarning, warningForSync } from "../settings/offline-warning";
import { text } from "../text";

interface Props {
  channel: Channel;
  category: Category;
  move: (syncPermissions: boolean) => Promise<void>;
  onClose: () => void;
}

/** Asks whether a channel gets the permissions of the category that it enters. Closing it cancels the move. */
export function SyncOffer({ channel, category, move, onClose }: Props) {
  const choose = (syncPermissions: boolean) => () => {
    onClose();
    warningForSync(channel, syncPermissions ? category.id : undefined)
      .then((warning) => afterWarning(warning, () => move(syncPermissions)))
      .catch(toastFailure);
  };
  return (
    <Dialog title={text.channel.syncTitle} onClose={onClose}>
      <p class={css.lead}>{text.channel.syncNote({ channel: channel.name, category: category.name })}</p>
      <DialogActions>
        <Button onClick={choose(false)}>{text.channel.keepPermissions}</Button>
        <Button kind="primary" onClick={choose(true)}>
          {text.channel.syncPermissions}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
