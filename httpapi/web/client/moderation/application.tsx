import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { openConfirm } from "../parts/confirm";
import { Dialog, SubmitActions } from "../parts/dialog";
import { TextArea } from "../parts/field";
import { Form } from "../parts/form";
import { openDialog } from "../parts/open";
import { Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { toast, toastFailure } from "../parts/toast";
import { maxDecisionReason, maxReportsPerRequest } from "../sdk/limits";
import type { Application, Report } from "../sdk/types";
import { nameOf, userOf } from "../state/user";
import { text } from "../text";
import { command } from "../wire/connection";
import { reportModerated } from "./moderated";
import * as css from "./reports.module.css";

type Decision = "approve" | "decline";

async function decide(
  communityId: string,
  decision: Decision | "afterAll",
  reportIds: string[],
  reason = "",
  force = false,
) {
  const request =
    decision === "decline"
      ? command("application.decline", { communityId, reportIds, reason })
      : command("application.approve", { communityId, reportIds, reason, force, afterAll: decision === "afterAll" });
  const { skipped } = await request.finally(() => reportModerated({ communityId }));
  const held = skipped.filter((entry) => entry.reason !== "banned");
  if (held.length < skipped.length) toast(text.application.skippedBanned(skipped.length - held.length), "error");
  if (held.length === 0) return;
  const heldIds = held.map(({ reportId }) => reportId);
  openConfirm({
    title: text.application.forceTitle,
    note: (held[0]?.reason === "paused" ? text.application.skippedPaused : text.application.skippedInvite)(held.length),
    button: text.application.force,
    action: () => decide(communityId, decision, heldIds, reason, true),
  });
}

/** The answers of an application, and what has become of it. */
export const ApplicationAnswers = ({ answers, outcome, reason }: Application) => (
  <>
    {answers.map(({ question, answer }, index) => (
      <blockquote key={index} class={css.copy}>
        <small dir="auto">{question}</small>
        <p class={css.plain} dir="auto">
          {answer}
        </p>
      </blockquote>
    ))}
    {outcome && (
      <p class={css.plain}>
        {text.application.statuses[outcome]}
        {reason && " · "}
        <bdi>{reason}</bdi>
      </p>
    )}
  </>
);

/** The buttons of an application, in place of those of other entries. */
export function ApplicationActions({ report }: { report: Report }) {
  const { id, communityId, status } = report;
  if (communityId && report.userId && report.application?.outcome === "declined")
    return (
      <div class={css.actions}>
        <Button size="small" onClick={() => decide(communityId, "afterAll", [id]).catch(toastFailure)}>
          {text.application.approveAfterAll}
        </Button>
      </div>
    );
  if (status !== "open" || !communityId) return null;
  const decline = () => openDialog(DecisionDialog, { communityId, decision: "decline", reports: [report] });
  return (
    <div class={css.actions}>
      <span class={css.closing}>
        <Button size="small" kind="quiet" onClick={decline}>
          {text.application.decline}
        </Button>
        <Button size="small" kind="primary" onClick={() => decide(communityId, "approve", [id]).catch(toastFailure)}>
          {text.application.approve}
        </Button>
      </span>
    </div>
  );
}

/** The buttons that decide about the open applications among the shown entries. */
export function BulkDecision({ communityId, reports }: { communityId?: string; reports: Report[] }) {
  const open = reports.filter(({ application, status }) => application && status === "open");
  if (!communityId || open.length < 2) return null;
  const ask = (decision: Decision) =>
    openDialog(DecisionDialog, { communityId, decision, reports: open.slice(0, maxReportsPerRequest) });
  return (
    <>
      <Button onClick={() => ask("approve")}>{text.application.approveSeveral}</Button>
      <Button onClick={() => ask("decline")}>{text.application.declineSeveral}</Button>
    </>
  );
}

interface DialogProps {
  communityId: string;
  decision: Decision;
  reports: Report[];
  onClose: () => void;
}

function DecisionDialog({ communityId, decision, reports, onClose }: DialogProps) {
  const [chosen, setChosen] = useState(reports.map(({ id }) => id));
  const isApproval = decision === "approve";
  return (
    <Dialog
      title={(isApproval ? text.application.approveTitle : text.application.declineTitle)(chosen.length)}
      onClose={onClose}
    >
      <Form submit={({ reason }) => decide(communityId, decision, chosen, reason).then(onClose)}>
        {({ errors, busy }) => (
          <>
            {reports.length > 1 && (
              <Rows>
                {reports.map(({ id, userId, application }) => (
                  <SwitchRow
                    key={id}
                    label={nameOf(userOf(userId ?? ""))}
                    hint={application && excerptOf(application)}
                    checked={chosen.includes(id)}
                    onChange={(isOn) => setChosen(isOn ? [...chosen, id] : chosen.filter((other) => other !== id))}
                  />
                ))}
              </Rows>
            )}
            <TextArea
              name="reason"
              label={text.application.reason}
              hint={text.application.reasonHint}
              error={errors.reason}
              rows={2}
              maxLength={maxDecisionReason}
            />
            <SubmitActions
              label={isApproval ? text.application.approve : text.application.decline}
              kind={isApproval ? "primary" : "danger"}
              disabled={busy || chosen.length === 0}
              onCancel={onClose}
            />
          </>
        )}
      </Form>
    </Dialog>
  );
}

function excerptOf({ answers }: Application) {
  const length = 80;
  const characters = [...answers.map(({ answer }) => answer).join(" · ")];
  return characters.slice(0, length).join("") + (characters.length > length ? "…" : "");
}
