import { LoadError } from "../parts/load-error";
import { channelMembers, maxChannelMembers } from "../state/channel-member";
import { userOf } from "../state/user";
import { contacts } from "../text/contacts";
import { number } from "../text/format";
import type { Channel } from "../wire/types";
import * as css from "./member-list.module.css";
import { Loading, MemberRow } from "./member-row";
import { SidePanel } from "./panel";

/** The panel with the people who can read a private channel. */
export function ChannelPeople({ channel: { id, communityId } }: { channel: Channel }) {
  const list = channelMembers(id);
  const members = list.value;
  return (
    <SidePanel label={contacts.members}>
      <LoadError of={list} />
      {members ? (
        <ul class={css.all}>
          <li class={css.title}>
            <span>{contacts.members}</span>
            {members.length < maxChannelMembers ? number(members.length) : `${number(maxChannelMembers)}+`}
          </li>
          {members.map(({ userId, user }) => {
            const member = userOf(userId) ?? user;
            return member && <MemberRow key={userId} user={member} communityId={communityId} />;
          })}
        </ul>
      ) : (
        !list.failure && <Loading />
      )}
    </SidePanel>
  );
}
