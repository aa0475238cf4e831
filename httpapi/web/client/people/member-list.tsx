import { Search } from "lucide";
import { useEffect, useMemo, useState } from "preact/hooks";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import { VirtualList } from "../parts/virtual-list";
import { roleName } from "../role/role-name";
import type { RosterGroup } from "../sdk/types";
import { Roster } from "../state/member";
import { isMemberRole } from "../state/role";
import { userOf } from "../state/user";
import { text } from "../text";
import { number } from "../text/format";
import { FoundMembers } from "./found-members";
import * as css from "./member-list.module.css";
import { BlankRow, Loading, MemberRow } from "./member-row";
import { SidePanel } from "./panel";

interface Props {
  communityId: string;
  /** Lists only those who see this channel. */
  channelId?: string;
}

/** The panel with the members of a community, by role and presence, and a search field. */
export function MemberList({ communityId, channelId }: Props) {
  const [part, setPart] = useState("");
  const searchLabel = channelId ? text.people.findInCommunity : text.people.findMember;
  return (
    <SidePanel label={text.people.members}>
      <label class={css.search}>
        <Icon of={Search} />
        <input
          dir="auto"
          type="search"
          value={part}
          placeholder={channelId ? searchLabel : text.chat.search}
          aria-label={searchLabel}
          autocomplete="off"
          onInput={(event) => setPart(event.currentTarget.value)}
        />
      </label>
      {part.trim() ? (
        <FoundMembers communityId={communityId} part={part.trim()} />
      ) : (
        <All communityId={communityId} channelId={channelId} />
      )}
    </SidePanel>
  );
}

/** All members, with a heading above each group. Headings and members are rows of the same list. */
function All({ communityId, channelId }: Props) {
  const roster = useMemo(() => new Roster(communityId, channelId), [communityId, channelId]);
  useEffect(() => roster.follow(), [roster]);
  const groups = roster.groups;
  if (!groups) return roster.failure ? <LoadError of={roster} /> : <Loading />;
  const places = placesOf(groups);
  const rows = groups.reduce((sum, { count }) => sum + count + 1, 0);
  /** The index of the member in a row, without counting the headings. */
  const memberAt = (row: number) => row - places.findLastIndex((first) => first <= row) - 1;
  return (
    <>
      <LoadError of={roster} />
      <VirtualList
        count={rows}
        label={text.people.members}
        onRange={(from, to) => roster.show(Math.max(0, memberAt(from)), memberAt(to))}
      >
        {(row) => {
          const group = groups[places.indexOf(row)];
          if (group) return <Title key={`${group.roleId} ${group.online}`} group={group} />;
          const member = roster.at(memberAt(row));
          if (!member) return <BlankRow key={row} />;
          return (
            <MemberRow
              key={member.userId}
              user={userOf(member.userId) ?? member.user}
              communityId={communityId}
              roleIds={member.roleIds}
            />
          );
        }}
      </VirtualList>
    </>
  );
}

/** The row numbers of the headings. */
function placesOf(groups: readonly RosterGroup[]): number[] {
  let row = 0;
  return groups.map(({ count }) => {
    const first = row;
    row += count + 1;
    return first;
  });
}

function Title({ group: { online, name, roleKind, count } }: { group: RosterGroup }) {
  // Every member has the member role, so it is no useful heading.
  const role = !name || isMemberRole({ kind: roleKind }) ? undefined : roleName({ name, kind: roleKind });
  return (
    <li class={css.title}>
      <span>{online ? (role ?? text.people.hereNow) : text.people.notHere}</span>
      {number(count)}
    </li>
  );
}
