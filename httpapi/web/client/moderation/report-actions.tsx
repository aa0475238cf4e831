import { Button } from "../parts/button";
import { openConfirm } from "../parts/confirm";
import { openDialog } from "../parts/open";
import { toastFailure } from "../parts/toast";
import { maxReportsPerRequest } from "../sdk/limits";
import type { Action, Report } from "../sdk/types";
import { withUndoNote } from "../settings/undo-note";
import { offerUndo } from "../settings/undo-offer";
import { isServerOwner, may, mayInCommunity, maySanction } from "../state/permission";
import { outranks } from "../state/rank";
import { go, pathOf } from "../state/route";
import { removeThreadName } from "../state/thread-name";
import { nameOf, userOf } from "../state/user";
import { text } from "../text";
import { command } from "../wire/connection";
import { GrantButton } from "./appeal";
import { reportModerated } from "./moderated";
import * as css from "./reports.module.css";
import type { Sanction } from "./sanction";
import { SanctionDialog } from "./sanction";
import { BanReportedUser } from "./server-ban";
import { TextDialog } from "./text-dialog";
import { UndoActions } from "./undo-actions";
import { WarningDialog } from "./warning";

export interface EntryProps {
  report: Report;
  /** Whose queue shows the entry; undefined for the server's. */
  communityId?: string;
}

/** Whether the entry is an appeal or inquiry, whose only complaint is by its own user. */
export const isWritten = ({ kind }: Report) => kind === "appeal" || kind === "inquiry";

export async function closeReports(communityId: string | undefined, reports: Report[], reply?: string) {
  try {
    for (let from = 0; from < reports.length; from += maxReportsPerRequest) {
      const reportIds = reports.slice(from, from + maxReportsPerRequest).map(({ id }) => id);
      await (communityId
        ? command("report.close", { communityId, reportIds, reply })
        : command("report.closeOnServer", { reportIds, reply }));
    }
  } finally {
    reportModerated({ communityId });
  }
}

/** The buttons of an entry. It stays open after a sanction, because there may be a second one. */
export function ReportActions({ report, communityId }: EntryProps) {
  const send = (reply?: string) => closeReports(communityId, [report], reply);
  const close = () =>
    report.complaints.length === 0
      ? send().catch(toastFailure)
      : openDialog(TextDialog, {
          title: text.report.closeTitle(1),
          note: isWritten(report) ? text.staffMessage.replyToWriter : text.staffMessage.replyToReporters,
          button: text.report.close,
          isOptional: true,
          send,
        });
  return (
    <div class={css.actions}>
      <RemovalActions report={report} />
      <GrantButton report={report} />
      {communityId ? <InCommunity report={report} communityId={communityId} /> : <OnServer report={report} />}
      {report.status === "open" && (
        <span class={css.closing}>
          {report.isLeftToOthers ? (
            <small>{text.report.leftToOthers}</small>
          ) : (
            <Button size="small" kind="primary" onClick={close}>
              {text.report.close}
            </Button>
          )}
        </span>
      )}
    </div>
  );
}

function RemovalActions({ report: { removals, userId, communityId } }: EntryProps) {
  if (!removals) return null;
  const { since } = removals;
  const log = communityId ? pathOf.manage(communityId, "log") : "/instance/log";
  return (
    <>
      <Button size="small" onClick={() => go(userId ? `${log}?${new URLSearchParams({ actor: userId, since })}` : log)}>
        {text.report.reviewRemovals}
      </Button>
      {communityId && userId && (
        <Button size="small" onClick={() => openDialog(UndoActions, { communityId, actorId: userId, since })}>
          {text.undo.open}
        </Button>
      )}
    </>
  );
}

function InCommunity({ report, communityId }: Required<EntryProps>) {
  const { userId, channelId, messageId, raid, ofThreadName } = report;
  const hasName = report.kind === "message" && report.evidence.some((copy) => copy.text);
  const mayDelete = channelId && may("DELETE_ANY_MESSAGE", { id: channelId, communityId });
  const mayActOn = (id: string, permission: Action) =>
    !report.appeal && maySanction(permission, userOf(id) ?? { id }, communityId) && outranks(communityId, id);
  // The flood began before its alert.
  const cleanupSince = report.autoMod?.pushing ? Date.parse(report.createdAt) - 3_600_000 : undefined;
  const sanctionButton = (kind: Sanction, permission: Action) =>
    userId &&
    mayActOn(userId, permission) && (
      <Button size="small" onClick={() => openDialog(SanctionDialog, { communityId, userId, kind, cleanupSince })}>
        {cleanupSince && kind === "ban" ? text.report.banAndCleanUp : text.moderation[kind]}
      </Button>
    );
  const remove = (id: string) =>
    confirmDeletion(report, () =>
      command("message.remove", { messageId: id, keepReplies: true }).finally(() => reportModerated({ communityId })),
    );
  return (
    <>
      {raid && mayInCommunity("KICK_USER", communityId) && (
        <Button size="small" onClick={() => go(pathOf.manage(communityId, "raids"))}>
          {text.report.reviewRaid}
        </Button>
      )}
      {channelId && messageId && (
        <Button size="small" onClick={() => go(pathOf.channel(communityId, channelId, messageId))}>
          {text.report.jump}
        </Button>
      )}
      {messageId && mayDelete && hasName && (
        <RemoveName
          report={report}
          action={() => removeThreadName(messageId).finally(() => reportModerated({ communityId }))}
        />
      )}
      {messageId && mayDelete && !ofThreadName && (
        <Button size="small" onClick={() => remove(messageId)}>
          {text.report.deleteMessage}
        </Button>
      )}
      {userId && !userOf(userId)?.bot && mayActOn(userId, "TIMEOUT_USER") && (
        <Button size="small" onClick={() => openDialog(WarningDialog, { communityId, userId })}>
          {text.staffMessage.warn}
        </Button>
      )}
      {sanctionButton("timeout", "TIMEOUT_USER")}
      {sanctionButton("ban", "BAN_USER")}
    </>
  );
}

function OnServer({ report }: EntryProps) {
  const { id, userId, messageId, status, ofThreadName } = report;
  const user = userOf(userId ?? "");
  const remove = () => command("report.deleteMessage", { reportId: id });
  return (
    <>
      {messageId && status === "open" && ofThreadName && <RemoveName report={report} action={remove} />}
      {messageId && status === "open" && !ofThreadName && (
        <Button size="small" onClick={() => confirmDeletion(report, remove)}>
          {text.report.deleteMessage}
        </Button>
      )}
      {user?.id && !isServerOwner(user) && (
        <Button size="small" onClick={() => openDialog(BanReportedUser, { id: user.id, name: nameOf(user) })}>
          {text.report.banFromServer}
        </Button>
      )}
    </>
  );
}

const offerUndoOf = ({ communityId, messageId }: Report, message?: string) =>
  offerUndo(communityId, messageId ?? [], { message, onRestored: () => reportModerated({}) });

const RemoveName = ({ report, action }: { report: Report; action: () => Promise<unknown> }) => (
  <Button size="small" onClick={() => action().then(() => offerUndoOf(report, text.report.nameRemoved), toastFailure)}>
    {text.report.removeName}
  </Button>
);

const confirmDeletion = (report: Report, action: () => Promise<unknown>) =>
  openConfirm({
    title: text.report.deleteTitle,
    note: report.communityId ? withUndoNote(text.report.deleteNote) : text.report.deleteNote,
    button: text.report.deleteMessage,
    action: () => action().then(() => offerUndoOf(report)),
  });
