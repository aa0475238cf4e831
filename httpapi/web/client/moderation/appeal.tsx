import { Button } from "../parts/button";
import { openDialog } from "../parts/open";
import { toast } from "../parts/toast";
import type { Appeal, Report } from "../sdk/types";
import { mayInCommunity } from "../state/permission";
import { text } from "../text";
import { moment } from "../text/format";
import { command } from "../wire/connection";
import { reportModerated } from "./moderated";
import * as css from "./reports.module.css";
import { TextDialog } from "./text-dialog";

type Term = Pick<Appeal, "endsAt" | "liftedAt">;

const hasEnded = ({ endsAt }: Term) => !!endsAt && Date.parse(endsAt) <= Date.now();

/** When a sanction ends or has ended. Empty if it has no end. */
export function describeEnd(sanction: Term): string {
  const { endsAt, liftedAt } = sanction;
  if (liftedAt) return text.staffMessage.lifted(moment(liftedAt));
  if (!endsAt) return "";
  return hasEnded(sanction) ? text.staffMessage.ended(moment(endsAt)) : text.moderation.until(moment(endsAt));
}

/** What the user of an appeal or inquiry has written, after the sanction that it's about. */
export const WrittenEntry = ({ report: { appeal, complaints } }: { report: Report }) => (
  <>
    {appeal && (
      <blockquote class={css.copy}>
        <small>
          {[text.staffMessage.sanctions[appeal.kind], moment(appeal.createdAt), describeEnd(appeal)]
            .filter(Boolean)
            .join(" · ")}
        </small>
        <p class={css.plain} dir="auto">
          {appeal.reason || text.staffMessage.noReason}
        </p>
      </blockquote>
    )}
    <p class={css.plain} dir="auto">
      {complaints[0]?.comment}
    </p>
  </>
);

const permissionToLift = {
  warning: "TIMEOUT_USER",
  timeout: "TIMEOUT_USER",
  kick: "KICK_USER",
  ban: "UNBAN_USER",
  removal: "DELETE_ANY_MESSAGE",
} as const;

/** The button that takes back an appealed sanction with all that it has removed, and closes the appeal. */
export function GrantButton({ report: { id, appeal, status, communityId } }: { report: Report }) {
  if (!appeal || status !== "open" || !communityId) return null;
  if (!mayInCommunity(permissionToLift[appeal.kind], communityId))
    return <small>{text.staffMessage.mayNotGrant}</small>;
  const send = async (reply: string) => {
    const { isPartial } = await command("report.grant", { communityId, reportId: id, reply });
    reportModerated({ communityId });
    toast(isPartial ? text.staffMessage.partlyGranted : text.staffMessage.granted);
  };
  const { grant, grantNote } = text.staffMessage;
  const open = () => openDialog(TextDialog, { title: grant, note: grantNote, button: grant, isOptional: true, send });
  return (
    <Button size="small" onClick={open}>
      {grant}
    </Button>
  );
}
