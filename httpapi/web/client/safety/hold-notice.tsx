import { Hourglass } from "lucide";
import * as css from "../moderation/timeout-notice.module.css";
import { Icon } from "../parts/icon";
import { holdIn } from "../state/community-permission";
import { text } from "../text";
import { moment } from "../text/format";

/** Says why a new member can't write, and until when. It replaces the text box. */
export function HoldNotice({ communityId }: { communityId: string }) {
  const hold = holdIn(communityId);
  if (!hold) return null;
  return (
    <div class={css.timeout} role="status">
      <Icon of={Hourglass} />
      <p>
        <b>{text.raid.heldTitle(moment(hold.until))}</b> {text.raid.heldBecause[hold.cause]}
      </p>
    </div>
  );
}
