import { LoadError } from "../parts/load-error";
import { useLoad, useSettled } from "../parts/use-load";
import { VirtualList } from "../parts/virtual-list";
import { keepUsers, userOf } from "../state/user";
import { text } from "../text";
import { read } from "../wire/connection";
import * as css from "./member-list.module.css";
import { Loading, MemberRow } from "./member-row";

const pause = 150;
const maxResults = 100;

/** The members whose names contain a text. */
export function FoundMembers({ communityId, part }: { communityId: string; part: string }) {
  const query = useSettled(part, pause);
  const search = useLoad("members", `${communityId} ${query}`, async () => {
    const members = await read("member.search", { communityId, query, limit: maxResults });
    const users = members.flatMap(({ user }) => user ?? []);
    keepUsers(users);
    return users;
  });
  const found = search.value;
  if (search.failure) return <LoadError of={search} />;
  if (!found) return <Loading />;
  if (found.length === 0) return <p class={css.none}>{text.people.noMember(part)}</p>;
  return (
    <VirtualList count={found.length} label={text.people.members}>
      {(i) => {
        const user = found[i];
        return user && <MemberRow key={user.id} user={userOf(user.id) ?? user} communityId={communityId} />;
      }}
    </VirtualList>
  );
}
