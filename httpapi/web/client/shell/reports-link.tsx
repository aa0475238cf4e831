import { Flag } from "lucide";
import { pathOfQueue } from "../moderation/report-link";
import { Badge } from "../parts/badge";
import { Icon } from "../parts/icon";
import { communityHere } from "../state/community";
import { recountReports, reportCounts } from "../state/report";
import { text } from "../text";
import { on } from "../wire/connection";
import * as css from "./rail.module.css";

// These can take reports away from the user. Only those who have had some load this file.
for (const event of ["roleUpdated", "channelDeleted", "communityDeleted", "userKicked", "userBanned"] as const)
  on(event, recountReports);

/** Counts the open reports of all queues. It leads to those of the open community first. */
export function ReportsLink() {
  const queues = reportCounts.value ?? [];
  const queue = queues.find(({ communityId }) => communityId === communityHere.value) ?? queues[0];
  const count = queues.reduce((sum, { open }) => sum + open, 0);
  const label = text.report.openCount(count);
  return (
    <a class={css.entry} href={pathOfQueue(queue?.communityId ?? null)} title={label} aria-label={label}>
      <span class={css.home}>
        <Icon of={Flag} />
      </span>
      <Badge class={css.badge} count={count} />
    </a>
  );
}
