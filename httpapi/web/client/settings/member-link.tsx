import { nameIn } from "../state/nickname";
import { mayInCommunity } from "../state/permission";
import { pathOf } from "../state/route";
import { userOf } from "../state/user";
import * as css from "./member-link.module.css";

/** The name of a user. For moderators it leads to the member page. */
export function MemberLink({ communityId, userId }: { communityId?: string; userId: string }) {
  const user = userOf(userId);
  const name = <bdi title={user?.username}>{nameIn(communityId, user)}</bdi>;
  if (!user || !communityId || !mayInCommunity("VIEW_BAN_LIST", communityId)) return name;
  return (
    <a class={css.link} href={pathOf.member(communityId, userId)}>
      {name}
    </a>
  );
}
