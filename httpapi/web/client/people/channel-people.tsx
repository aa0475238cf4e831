import { Button } from "../parts/button";
import { LoadError } from "../parts/load-error";
import { paged } from "../parts/use-pages";
import type { Channel } from "../sdk/types";
import { channelMemberPages, channelMembers } from "../state/channel-member";
import { userOf } from "../state/user";
import { text } from "../text";
import { number } from "../text/format";
import * as css from "./member-list.module.css";
import { Loading, MemberRow } from "./member-row";
import { SidePanel } from "./panel";

/** The panel with the people who can read a private channel. */
export function ChannelPeople({ channel: { id, communityId } }: { channel: Channel }) {
  const list = channelMembers(id);
  const { rows: members, more } = paged(list, channelMemberPages(id));
  return (
    <SidePanel label={text.people.members}>
      <LoadError of={list} />
      {members ? (
        <ul class={css.all}>
          <li class={css.title}>
            <span>{text.people.members}</span>
            {number(members.length)}
            {more && "+"}
          </li>
          {members.map(({ userId, user }) => {
            const member = userOf(userId) ?? user;
            return member && <MemberRow key={userId} user={member} communityId={communityId} />;
          })}
          {more && (
            <li>
              <Button kind="quiet" wide onClick={more}>
                {text.common.more}
              </Button>
            </li>
          )}
        </ul>
      ) : (
        !list.failure && <Loading />
      )}
    </SidePanel>
  );
}
