import { signal } from "@preact/signals";
import { TriangleAlert, X } from "lucide";
import { useEffect, useState } from "preact/hooks";
import { Button, IconButton } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { Icon } from "../parts/icon";
import { openDialog } from "../parts/open";
import * as page from "../parts/page.module.css";
import { formatDays } from "../parts/period";
import { Row, Rows } from "../parts/rows";
import { toast, toastFailure } from "../parts/toast";
import type { PendingRetention } from "../sdk/types";
import { communities } from "../state/community";
import { me } from "../state/me";
import { isServerOwner } from "../state/permission";
import { cancelRetention, retentionStatus } from "../state/retention";
import { text } from "../text";
import { moment } from "../text/format";
import * as css from "./bar.module.css";

const checkInterval = 60_000;

/** What the bar was about when the owner closed it. It returns with any change, and with the next page load. */
const dismissed = signal("");

/** Tells the owners of the server and of communities about shorter retention periods, and that deletion is paused. */
export function RetentionBar() {
  const isOwner =
    isServerOwner(me.value) || communities.value?.some(({ ownerId }) => ownerId && ownerId === me.value?.id);
  return isOwner ? <OwnerBar /> : null;
}

function OwnerBar() {
  useEffect(() => {
    const timer = setInterval(() => document.hidden || retentionStatus.invalidate(), checkInterval);
    return () => clearInterval(timer);
  }, []);
  const { pending = [], pause } = retentionStatus.value ?? {};
  const subject = JSON.stringify([pending, pause?.reason]);
  const warning = pending.length > 0 ? text.retention.pending : pause && text.retention.paused(moment(pause.until));
  if (!warning || subject === dismissed.value) return null;
  const dismiss = () => {
    dismissed.value = subject;
  };
  return (
    <div class={css.bar}>
      <Icon of={TriangleAlert} />
      <p role="status">{warning}</p>
      <Button size="small" onClick={() => openDialog(Review, {})}>
        {text.retention.review}
      </Button>
      <IconButton icon={X} label={text.common.close} onClick={dismiss} />
    </div>
  );
}

function Review({ onClose }: { onClose: () => void }) {
  const { pending = [], pause } = retentionStatus.value ?? {};
  const [busy, setBusy] = useState(false);
  const cancel = async (changes: PendingRetention[]) => {
    setBusy(true);
    await cancelRetention(changes).then(() => toast(text.retention.canceled), toastFailure);
    setBusy(false);
    if (retentionStatus.peek()?.pending.length === 0) onClose();
  };
  return (
    <Dialog title={text.retention.title} onClose={onClose}>
      <div class={page.form}>
        {pause && (
          <p class={page.lead}>
            {text.retention.paused(moment(pause.until))} {text.retention.pauseReasons[pause.reason]}
          </p>
        )}
        {pending.length > 0 && (
          <Rows>
            {pending.map((change) => (
              <Row
                key={`${change.channelId ?? change.communityId} ${change.field}`}
                title={targetName(change)}
                hint={describe(change)}
              >
                <Button size="small" disabled={busy} onClick={() => cancel([change])}>
                  {text.retention.cancel}
                </Button>
              </Row>
            ))}
          </Rows>
        )}
        <DialogActions>
          {pending.length > 1 && (
            <Button disabled={busy} onClick={() => cancel(pending)}>
              {text.retention.cancelAll}
            </Button>
          )}
          <Button kind="primary" onClick={onClose}>
            {text.common.done}
          </Button>
        </DialogActions>
      </div>
    </Dialog>
  );
}

const targetName = ({ channelName, communityName }: PendingRetention) =>
  channelName ? `#${channelName} · ${communityName}` : (communityName ?? text.retention.wholeServer);

function describe({ field, days, currentDays, effectiveAt, changedBy }: PendingRetention) {
  const [setting, duration, time] = [text.retention.fields[field], formatDays(days), moment(effectiveAt)];
  const change = currentDays
    ? text.retention.change({ setting, duration, oldDuration: formatDays(currentDays), time })
    : text.retention.changeFromUnlimited({ setting, duration, time });
  return `${change} ${changedBy ? text.retention.changedBy(changedBy) : ""}`;
}
