import { text } from "../text";
import { Hourglass } from "lucide";
import { Icon } from "../parts/icon";
import { holdIn } from "../state/community-permission";
import { moment } from "../text/format";
import * as css from "./notice.module.css";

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
