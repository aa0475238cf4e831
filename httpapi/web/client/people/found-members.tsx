import { useEffect, useState } from "preact/hooks";
import { VirtualList } from "../parts/virtual-list";
import { keepUsers, type User, userOf } from "../state/user";
import { text } from "../text";
import { read } from "../wire/connection";
import * as css from "./member-list.module.css";
import { Loading, MemberRow } from "./member-row";

const pause = 150;
const maxResults = 100;

/** The members whose names contain a text. */
export function FoundMembers({ communityId, part }: { communityId: string; part: string }) {
  const [found, setFound] = useState<readonly User[]>();
  useEffect(() => {
    let isCurrent = true;
    const search = async () => {
      const wanted = { communityId, query: part, limit: maxResults };
      const users = (await read("member.search", wanted).catch(() => [])).map(({ user }) => user);
      if (!isCurrent) return; // the text has changed since
      keepUsers(users);
      setFound(users.filter((user) => user !== undefined));
    };
    const timer = setTimeout(search, pause);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [communityId, part]);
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
