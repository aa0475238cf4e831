import { Plus, UserPlus } from "lucide";
import { openNewChannel } from "../channel/channel-menu";
import { Button } from "../parts/button";
import { ViewedRoleBar } from "../role/view-as-role";
import { isAloneIn } from "../state/alone";
import { communityOf } from "../state/community";
import { viewedRole } from "../state/community-permission";
import { hasJustJoined, isPendingIn } from "../state/joining";
import { mayInCommunity, mayInvite } from "../state/permission";
import { route } from "../state/route";
import { text } from "../text";
import { openInvite } from "./invite";
import * as css from "./notice.module.css";
import { Greeting } from "./welcome";

/** The banner of "View as role", or suggestions while the user is the only member of a community. */
export function CommunityNotice() {
  const currentRoute = route.value;
  if (viewedRole.value) return <ViewedRoleBar role={viewedRole.value.role} />;
  if (currentRoute.at !== "community" || !mayInvite(currentRoute.communityId) || !isAloneIn(currentRoute.communityId))
    return null;
  return <FirstSteps communityId={currentRoute.communityId} />;
}

/** Opens the welcome dialog for a new member. */
export function NewMemberGreeting() {
  const currentRoute = route.value;
  if (currentRoute.at !== "community" || !(isPendingIn(currentRoute.communityId) || hasJustJoined.value)) return null;
  return <Greeting key={currentRoute.communityId} communityId={currentRoute.communityId} />;
}

/** Suggests to the owner of a new community to invite people and create channels. */
function FirstSteps({ communityId }: { communityId: string }) {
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
