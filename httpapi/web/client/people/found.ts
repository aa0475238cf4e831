import { useEffect, useState } from "preact/hooks";
import { me } from "../state/me";
import { keepUsers } from "../state/user";
import { read } from "../wire/connection";
import type { PublicUser } from "../wire/types";
import { isNamed } from "./named";

const maxResults = 20;
const pause = 150;

/**
 * Searches for people whose names contain a text, without the user himself. Undefined until the first result has
 * arrived.
 */
export function useFoundPeople(part: string): readonly PublicUser[] | undefined {
  const [found, setFound] = useState<{ users: readonly PublicUser[]; part: string }>();
  useEffect(() => {
    let isCurrent = true;
    const search = async () => {
      const users = await read("user.search", { q: part.trim(), limit: maxResults + 1 }).catch(() => []);
      if (!isCurrent) return; // the text has changed since
      keepUsers(users);
      setFound({ users: users.filter(({ id }) => id !== me.peek()?.id).slice(0, maxResults), part });
    };
    const timer = setTimeout(search, part ? pause : 0);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [part]);
  // Until the next result arrives, the previous one is filtered by the new text.
  if (!found || found.part === part) return found?.users;
  const fitting = found.users.filter(({ username, displayName }) => isNamed([username, displayName], part));
  return fitting.length > 0 ? fitting : undefined;
}
