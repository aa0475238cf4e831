import { useDebounced, useLoad } from "../parts/use-load";
import { me } from "../state/me";
import { keepUsers } from "../state/user";
import { read } from "../wire/connection";
import { isNamed } from "./named";

const maxResults = 20;
const pause = 150;

/** Searches for people by a part of their name, and for strangers by username. `found` is undefined until there is a result. */
export function useFoundPeople(part: string) {
  const settled = useDebounced(part, pause);
  const search = useLoad("users", settled, async () => {
    const users = await read("user.search", { q: settled.trim(), limit: maxResults + 1 });
    keepUsers(users);
    return { users: users.filter(({ id }) => id !== me.peek()?.id).slice(0, maxResults), part: settled };
  });
  const last = search.value;
  if (!last || last.part === part) return { search, found: last?.users };
  // Until the next result arrives, the previous one is filtered by the new text.
  const fitting = last.users.filter(({ username, displayName }) => isNamed([`@${username}`, displayName], part));
  return { search, found: fitting.length > 0 ? fitting : undefined };
}
