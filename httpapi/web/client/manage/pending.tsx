import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { toastFailure } from "../parts/toast";
import { mayInCommunity } from "../state/permission";
import { joining } from "../text/joining";
import { command } from "../wire/connection";
import * as css from "./page.module.css";

/** Marks a member who has yet to accept the rules, with a button that approves the member. */
export function PendingMember({ name, ...member }: { communityId: string; userId: string; name: string }) {
  const [isApproved, setApproved] = useState(false);
  if (isApproved) return null;
  const approve = () => command("joining.approve", member).then(() => setApproved(true), toastFailure);
  return (
    <>
      <span class={css.tag}>{joining.pending}</span>
      {mayInCommunity("CREATE_MEMBER", member.communityId) && (
        <Button aria-label={joining.approveMember(name)} onClick={approve}>
          {joining.approve}
        </Button>
      )}
    </>
  );
}
