import { TriangleAlert, X } from "lucide";
import { useState } from "preact/hooks";
import { labelsByKind } from "../moderation/audit-kinds";
import { Button, IconButton } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { Icon } from "../parts/icon";
import { openDialog } from "../parts/open";
import * as page from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { toastFailure } from "../parts/toast";
import type { AdminUser, Probation } from "../sdk/types";
import * as css from "../settings/bar.module.css";
import { confirmed } from "../settings/reauthenticate";
import { hasProbations, retentionStatus } from "../state/retention";
import { text } from "../text";
import { moment } from "../text/format";
import { command, read } from "../wire/connection";
import { UserDialog } from "./user";

/** Tells the server's owners about accounts on probation. A closed bar returns with any change, and with the next page load. */
export function ProbationBar() {
  const [dismissed, setDismissed] = useState("");
  const subject = JSON.stringify(retentionStatus.value?.probations);
  if (subject === dismissed) return null;
  return (
    <div class={css.bar}>
      <Icon of={TriangleAlert} />
      <p role="status">{text.probation.warning}</p>
      <Button size="small" onClick={() => openDialog(Review, {})}>
        {text.retention.review}
      </Button>
      <IconButton icon={X} label={text.common.close} onClick={() => setDismissed(subject)} />
    </div>
  );
}

function Review({ onClose }: { onClose: () => void }) {
  const [managed, setManaged] = useState<AdminUser>();
  const manage = (id: string) => read("user.adminGet", { id }).then(setManaged);
  const approve = async (id: string) => {
    await confirmed(() => command("user.approve", { id }));
    await retentionStatus.reload();
    if (!hasProbations.peek()) onClose();
  };
  if (managed) return <UserDialog user={managed} onChange={setManaged} onClose={() => setManaged(undefined)} />;
  return (
    <Dialog title={text.probation.title} onClose={onClose}>
      <div class={page.form}>
        <p class={page.lead}>{text.probation.lead}</p>
        <Rows>
          {retentionStatus.value?.probations?.map((entry) => (
            <Row key={entry.userId + entry.cause} title={entry.username} hint={describe(entry)}>
              <Button size="small" onClick={() => manage(entry.userId).catch(toastFailure)}>
                {text.probation.manage}
              </Button>
              <Button size="small" onClick={() => approve(entry.userId).catch(toastFailure)}>
                {text.probation.approve}
              </Button>
            </Row>
          ))}
        </Rows>
        <DialogActions>
          <Button kind="primary" onClick={onClose}>
            {text.common.done}
          </Button>
        </DialogActions>
      </div>
    </Dialog>
  );
}

function describe({ cause, causedBy, endsAt }: Probation) {
  const labels: Record<string, string> = labelsByKind(text.audit.serverKinds);
  const label = labels[cause === "placeholder.memberLink" ? "placeholder.link" : cause] ?? cause;
  return `${label} · ${causedBy ? text.retention.changedBy(causedBy) : ""} ${text.probation.ends(moment(endsAt))}`;
}
