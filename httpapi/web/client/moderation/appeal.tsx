import { Button } from "../parts/button";
import { toastFailure } from "../parts/toast";
import type { Appeal, Report } from "../sdk/types";
import { mayInCommunity } from "../state/permission";
import { go, pathOf } from "../state/route";
import { text } from "../text";
import { moment } from "../text/format";
import { command } from "../wire/connection";
import { reportModerated } from "./moderated";
import * as css from "./reports.module.css";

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

/** The button that lifts an appealed sanction. Kicks and removals can involve others, so it leads to their items. */
export function LiftButton({ report: { appeal, userId, communityId } }: { report: Report }) {
  if (!appeal || !userId || !communityId || appeal.liftedAt || hasEnded(appeal)) return null;
  const lift = (op: "moderation.unban" | "moderation.removeTimeout") => () =>
    command(op, { communityId, userId }).then(() => reportModerated({ communityId }), toastFailure);
  const openTrash = () => go(pathOf.manage(communityId, "trash"));
  const ways = {
    ban: ["UNBAN_USER", text.moderation.unban, lift("moderation.unban")],
    timeout: ["TIMEOUT_USER", text.staffMessage.removeTimeout, lift("moderation.removeTimeout")],
    kick: ["KICK_USER", text.community.pages.trash, openTrash],
    removal: ["DELETE_ANY_MESSAGE", text.community.pages.trash, openTrash],
  } as const;
  if (appeal.kind === "warning") return null;
  const [permission, label, action] = ways[appeal.kind];
  return mayInCommunity(permission, communityId) ? (
    <Button size="small" onClick={action}>
      {label}
    </Button>
  ) : null;
}
