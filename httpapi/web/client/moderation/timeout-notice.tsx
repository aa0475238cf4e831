import { Timer } from "lucide";
import { Icon } from "../parts/icon";
import { communityOf } from "../state/community";
import { timeoutIn } from "../state/timeout";
import { text } from "../text";
import { moment } from "../text/format";
import * as css from "./timeout-notice.module.css";

/** Informs the user that he can't write here, until when and why. It replaces the text box. */
export function TimeoutNotice({ communityId }: { communityId: string }) {
  const timeout = timeoutIn(communityId);
  if (!timeout) return null;
  return (
    <div class={css.timeout} role="status">
      <Icon of={Timer} />
      <p>
        <b>
          {text.moderation.timedOutTitle({
            community: communityOf(communityId)?.name ?? "",
            time: moment(timeout.until),
          })}
        </b>{" "}
        {text.moderation.timedOutNote} {timeout.reason && <q dir="auto">{timeout.reason}</q>}
      </p>
    </div>
  );
}
