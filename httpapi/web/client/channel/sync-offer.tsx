import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import * as css from "../parts/page.module.css";
import { Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { toastFailure } from "../parts/toast";
import type { Category, Channel } from "../sdk/types";
import { afterWarning, warningForSync } from "../settings/offline-warning";
import { isRestricted } from "../state/permission";
import { text } from "../text";

interface Props {
  channel: Channel;
  category: Category;
  /** With `includesView`, the category also decides who sees a channel that is hidden now. */
  sync: (includesView: boolean) => Promise<unknown>;
  /** Moves the channel without syncing it. */
  keep?: () => Promise<unknown>;
  onClose: () => void;
}

/** Asks whether a channel gets the permissions of its category, or of one that it enters. Closing it cancels the move. */
export function SyncOffer({ channel, category, sync, keep, onClose }: Props) {
  const [includesView, setIncludesView] = useState(false);
  const accept = () => {
    onClose();
    warningForSync(channel, category.id)
      .then((warning) => afterWarning(warning, () => sync(includesView)))
      .catch(toastFailure);
  };
  const decline = () => {
    onClose();
    keep?.().catch(toastFailure);
  };
  return (
    <Dialog title={text.channel.syncTitle} onClose={onClose}>
      <div class={css.form}>
        <p class={css.lead}>
          {text.channel.syncNote({ channel: channel.name, category: category.name })}{" "}
          {!isRestricted(channel) && text.channel.syncMayHide}
        </p>
        {isRestricted(channel) && (
          <Rows>
            <SwitchRow
              label={text.channel.syncView}
              hint={text.channel.syncViewHint}
              checked={includesView}
              onChange={setIncludesView}
            />
          </Rows>
        )}
      </div>
      <DialogActions>
        <Button onClick={decline}>{text.channel.keepPermissions}</Button>
        <Button kind="primary" onClick={accept}>
          {text.channel.syncPermissions}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
