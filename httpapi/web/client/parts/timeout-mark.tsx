import { Timer } from "lucide";
import { useEffect, useState } from "preact/hooks";
import { memberRoleIds } from "../state/member-role";
import { mayInCommunity } from "../state/permission";
import { longestTimer } from "../state/timeout";
import { text } from "../text";
import { moment } from "../text/format";
import { Icon } from "./icon";
import * as css from "./timeout-mark.module.css";

interface Props {
  communityId: string | undefined;
  userId: string;
  /** Shows the end as text instead of a tooltip. */
  withText?: boolean;
}

/** Shows moderators that a member is timed out. */
export function TimeoutMark({ communityId, userId, withText }: Props) {
  const isStaff =
    communityId && (mayInCommunity("TIMEOUT_USER", communityId) || mayInCommunity("VIEW_BAN_LIST", communityId));
  const until = isStaff && memberRoleIds(communityId, userId).value?.timedOutUntil;
  return until ? <Mark until={until} withText={withText} /> : null;
}

function Mark({ until, withText }: { until: string; withText?: boolean }) {
  const [, render] = useState({});
  const left = Date.parse(until) - Date.now();
  useEffect(() => {
    if (left <= 0) return;
    const timer = setTimeout(render, Math.min(left, longestTimer), {}); // no event says that a timeout has expired
    return () => clearTimeout(timer);
  });
  if (left <= 0) return null;
  const label = text.moderation.timedOutUntil(moment(until));
  return (
    <span class={css.mark} role="img" aria-label={label} title={label}>
      <Icon of={Timer} />
      {withText && label}
    </span>
  );
}
