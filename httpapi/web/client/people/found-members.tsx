import { LoadError } from "../parts/load-error";
import { useLoad, useSettled } from "../parts/use-load";
import { VirtualList } from "../parts/virtual-list";
import { keepMembers } from "../state/nickname";
import { userOf } from "../state/user";
import { contacts } from "../text/contacts";
import { read } from "../wire/connection";
import * as css from "./member-list.module.css";
import { Loading, MemberRow } from "./member-row";

const pause = 150;
const maxResults = 100;

/** The members whose names contain a text. */
export function FoundMembers({ communityId, part }: { communityId: string; part: string }) {
  const query = useSettled(part, pause);
  const search = useLoad("members", `${communityId} ${query}`, async () => {
    return keepMembers(communityId, await read("member.search", { communityId, query, limit: maxResults }));
  });
  const found = search.value;
  if (search.failure) return <LoadError of={search} />;
  if (!found) return <Loading />;
  if (found.length === 0) return <p class={css.none}>{contacts.noMember(part)}</p>;
  return (
    <VirtualList count={found.length} label={contacts.members}>
      {(i) => {
        const user = found[i];
        return user && <MemberRow key={user.id} user={userOf(user.id) ?? user} communityId={communityId} />;
      }}
    </VirtualList>
  );
}
