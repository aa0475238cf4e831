import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import * as css from "../parts/page.module.css";
import { toastFailure } from "../parts/toast";
import { mayInCommunity } from "../state/permission";
import { text } from "../text";
import { command } from "../wire/connection";

/** Marks a member who has yet to accept the rules, with a button that approves the member. */
export function PendingMember({ name, ...member }: { communityId: string; userId: string; name: string }) {
  const [isApproved, setApproved] = useState(false);
  if (isApproved) return null;
  const approve = () => command("joining.approve", member).then(() => setApproved(true), toastFailure);
  return (
    <>
      <span class={css.tag}>{text.joining.pending}</span>
      {mayInCommunity("CREATE_MEMBER", member.communityId) && (
        <Button aria-label={text.joining.approveMember(name)} onClick={approve}>
          {text.joining.approve}
        </Button>
      )}
    </>
  );
}
