import { text } from "../text";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import type { Removal } from "../state/community";
import { moment } from "../text/format";
import * as css from "./page.module.css";

/** Informs the user that a moderator has removed him from a community, and why. */
export default function Removed({ removal, onClose }: { removal: Removal; onClose: () => void }) {
  return (
    <Dialog
      title={removal.banned ? text.moderation.bannedTitle(removal.name) : text.moderation.kickedTitle(removal.name)}
      onClose={onClose}
    >
      {removal.reason && <blockquote class={css.quote}>{removal.reason}</blockquote>}
      <p class={css.lead}>
        {!removal.banned
          ? text.moderation.kickedNote
          : removal.until
            ? text.moderation.bannedUntil(moment(removal.until))
            : text.moderation.bannedNote}
      </p>
      <DialogActions>
        <Button kind="primary" autofocus onClick={onClose}>
          {text.moderation.understood}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
