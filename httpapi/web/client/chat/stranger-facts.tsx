import { ReportDialog } from "../moderation/report-dialog";
import { Button } from "../parts/button";
import { openDialog } from "../parts/open";
import { toastFailure } from "../parts/toast";
import { BlockDialog } from "../people/block-dialog";
import type { Message } from "../sdk/types";
import { communityOf } from "../state/community";
import { befriend, relationTo } from "../state/friend";
import { strangerIn } from "../state/stranger";
import { nameOf, userOf } from "../state/user";
import { text } from "../text";
import { list } from "../text/format";
import * as css from "./dock.module.css";

/** What the user and a stranger have in common, and the ways out. */
export function StrangerFacts({ last }: { last: Message }) {
  const stranger = strangerIn(last.directMessageGroupId ?? "");
  const user = stranger && userOf(stranger.userId);
  if (!user) return null;
  const places = stranger.communityIds.flatMap((id) => communityOf(id)?.name ?? []);
  const friends = stranger.friendIds.map((id) => nameOf(userOf(id)));
  const some = (names: string[]) =>
    list(names.length > 3 ? [...names.slice(0, 3), text.people.moreNames(names.length - 3)] : names);
  return (
    <section class={css.stranger}>
      <p>
        <b>{text.people.stranger({ name: nameOf(user), username: user.username })}</b>{" "}
        {places.length > 0 ? text.people.sharedCommunities(some(places)) : text.people.noSharedCommunity}{" "}
        {friends.length > 0 && text.people.mutualFriends(some(friends))}{" "}
        {relationTo(user.id) === "sent" && text.people.requestSent(nameOf(user))}
      </p>
      {relationTo(user.id) !== "sent" && (
        <Button size="small" onClick={() => befriend(user.id).catch(toastFailure)}>
          {text.people.addFriend}
        </Button>
      )}
      <Button size="small" onClick={() => openDialog(BlockDialog, { user })}>
        {text.people.block}
      </Button>
      <Button size="small" onClick={() => openDialog(ReportDialog, { about: { message: last } })}>
        {text.people.reportStranger}
      </Button>
    </section>
  );
}
