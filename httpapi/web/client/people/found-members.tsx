import { LoadError } from "../parts/load-error";
import { useDebounced } from "../parts/use-load";
import { usePages } from "../parts/use-pages";
import { VirtualList } from "../parts/virtual-list";
import { memberPages } from "../state/member-search";
import { userOf } from "../state/user";
import { text } from "../text";
import * as css from "./member-list.module.css";
import { Loading, MemberRow } from "./member-row";

const pause = 150;
const pageSize = 100;

/** The members whose names contain a text. */
export function FoundMembers({ communityId, part }: { communityId: string; part: string }) {
  const query = useDebounced(part, pause);
  const {
    source: search,
    rows: found,
    more,
  } = usePages("members", `${communityId} ${query}`, memberPages(communityId, query, pageSize));
  if (search.failure) return <LoadError of={search} />;
  if (!found) return <Loading />;
  if (found.length === 0) return <p class={css.none}>{text.people.noMember(part)}</p>;
  return (
    <VirtualList count={found.length} label={text.people.members} onRange={(_, to) => to === found.length && more?.()}>
      {(i) => {
        const user = found[i]?.user;
        return user && <MemberRow key={user.id} user={userOf(user.id) ?? user} communityId={communityId} />;
      }}
    </VirtualList>
  );
}
