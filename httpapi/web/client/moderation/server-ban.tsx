import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Amount } from "../parts/amount";
import { Dialog, SubmitActions } from "../parts/dialog";
import { Form } from "../parts/form";
import * as page from "../parts/page.module.css";
import { formatDays } from "../parts/period";
import { toast } from "../parts/toast";
import { useRead } from "../parts/use-load";
import { maxBannedAtOnce } from "../sdk/limits";
import { text } from "../text";
import { formatDuration } from "../text/duration";
import { command } from "../wire/connection";
import { ServerBanWebhooks } from "./ban-webhooks";
import { reportModerated } from "./moderated";
import { ReasonField } from "./reason";

const hour = 3600;
const day = 24 * hour;

/** The options for how far back a sanction deletes messages, in seconds. */
export const cleanupPeriods = [0, hour, day, 7 * day];

export interface BanTerms {
  reason?: string;
  deleteMessageSeconds?: number;
}

interface Props {
  title: string;
  button: string;
  note: string;
  /** Those who will be banned. */
  userIds: string[];
  /** Whether the dialog suggests a cleanup. */
  cleansUp: boolean;
  disabled?: boolean;
  ban: (terms: BanTerms) => Promise<unknown>;
  onClose: () => void;
  children?: ComponentChildren;
}

/** Asks for the reason and the cleanup of a server ban. */
export function ServerBanDialog({ title, button, note, userIds, cleansUp, disabled, ban, onClose, children }: Props) {
  const [reason, setReason] = useState("");
  const [seconds, setSeconds] = useState(cleansUp ? day : 0);
  const days = useRead("settings", "trash.settings", {}).value?.days;
  const submit = () =>
    ban({ reason: reason.trim() || undefined, deleteMessageSeconds: seconds || undefined }).then(onClose);
  return (
    <Dialog title={title} onClose={onClose}>
      <p>{note}</p>
      <Form submit={submit}>
        {({ busy }) => (
          <>
            {children}
            <ServerBanWebhooks userIds={userIds} />
            <ReasonField label={text.serverBan.reason} value={reason} onChange={setReason} />
            <Amount
              label={text.serverBan.cleanUp}
              options={cleanupPeriods}
              name={(s) => (s ? formatDuration(s) : text.moderation.keepMessages)}
              value={seconds}
              onChange={setSeconds}
            />
            <p class={page.note}>
              {seconds ? text.serverBan.cleanupNote : text.serverBan.keepsNote}{" "}
              {seconds > 0 && days === 0 && text.trash.permanent}
              {seconds > 0 && !!days && text.serverBan.undoNote(formatDays(days))}
            </p>
            <SubmitActions label={button} kind="danger" disabled={busy || disabled} onCancel={onClose} />
          </>
        )}
      </Form>
    </Dialog>
  );
}

/** Bans users and closes the entries about them in the server's queue. */
export async function banReported(userIds: string[], terms: BanTerms) {
  let banned = 0;
  try {
    for (let from = 0; from < userIds.length; from += maxBannedAtOnce) {
      const batch = userIds.slice(from, from + maxBannedAtOnce);
      banned += (await command("user.banMany", { userIds: batch, ...terms })).userIds.length;
    }
  } finally {
    reportModerated({});
  }
  const skipped = userIds.length - banned;
  toast([banned && text.raid.banned(banned), skipped && text.raid.skipped(skipped)].filter(Boolean).join(" "));
}

/** The ban of the user whom an entry is about. */
export const BanReportedUser = ({ id, name, onClose }: { id: string; name: string; onClose: () => void }) => (
  <ServerBanDialog
    title={text.report.banTitle(name)}
    button={text.report.banFromServer}
    note={`${text.report.banNote} ${text.serverBan.resolvesNote}`}
    userIds={[id]}
    cleansUp
    ban={(terms) => banReported([id], terms)}
    onClose={onClose}
  />
);
