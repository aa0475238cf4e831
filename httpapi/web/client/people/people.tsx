import type { ComponentType } from "preact";
import { Badge } from "../parts/badge";
import { nameOf, type User, userOf } from "../state/user";
import { text } from "../text";
import { number } from "../text/format";
import * as css from "./friends.module.css";

interface Props {
  title: string;
  ids: readonly string[] | undefined;
  row: ComponentType<{ user: User }>;
  /** Whether these people wait for an answer of the user. */
  waiting?: boolean;
}

/** A section of the friends page, with people sorted by name. It is hidden if it is empty. */
export function PeopleSection({ title, ids = [], row: Row, waiting }: Props) {
  if (ids.length === 0) return null;
  const users = ids
    .map(userOf)
    .filter((user) => user !== undefined)
    .sort((a, b) => nameOf(a).localeCompare(nameOf(b)));
  return (
    <section>
      <h2 class={css.title}>
        {title}
        {waiting ? (
          <Badge count={ids.length} label={text.people.requests(ids.length)} />
        ) : (
          <span>{number(ids.length)}</span>
        )}
      </h2>
      <ul class={css.rows}>
        {users.map((user) => (
          <Row key={user.id} user={user} />
        ))}
      </ul>
    </section>
  );
}
