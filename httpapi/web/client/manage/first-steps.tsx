import { text } from "../text";
import { Plus, UserPlus } from "lucide";
import { Button } from "../parts/button";
import { communityOf } from "../state/community";
import { mayInCommunity } from "../state/permission";
import { openInvite, openNewChannel } from "./menu";
import * as css from "./notice.module.css";

/** Suggests to the owner of a new community to invite people and create channels. */
export function FirstSteps({ communityId }: { communityId: string }) {
  const name = communityOf(communityId)?.name ?? "";
  return (
    <section class={css.steps}>
      <p>
        <b>{text.community.ready(name)}</b> {text.community.firstSteps}
      </p>
      <div>
        <Button icon={UserPlus} kind="primary" onClick={() => openInvite(communityId)}>
          {text.invite.invite}
        </Button>
        {mayInCommunity("CREATE_CHANNEL", communityId) && (
          <Button icon={Plus} onClick={() => openNewChannel(communityId)}>
            {text.channel.newChannel}
          </Button>
        )}
      </div>
    </section>
  );
}
