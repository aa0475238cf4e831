import { Flag } from "lucide";
import { pathOfQueue } from "../moderation/report-link";
import { Badge } from "../parts/badge";
import { Icon } from "../parts/icon";
import { communityHere } from "../state/community";
import { reportCounts } from "../state/report";
import { text } from "../text";
import * as css from "./rail.module.css";

/** Counts the open reports of all queues. It leads to those of the open community first. */
export function ReportsLink() {
  const queues = reportCounts.value ?? [];
  const queue = queues.find(({ communityId }) => communityId === communityHere.value) ?? queues[0];
  const count = queues.reduce((sum, { open }) => sum + open, 0);
  const label = text.report.openCount({ count: Math.min(count, 99), shownCount: count > 99 ? "99+" : `${count}` });
  return (
    <a class={css.entry} href={pathOfQueue(queue?.communityId ?? null)} title={label} aria-label={label}>
      <span class={css.home}>
        <Icon of={Flag} />
      </span>
      <Badge class={css.badge} count={count} />
    </a>
  );
}
