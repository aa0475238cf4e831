import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Avatar } from "../parts/avatar";
import { BotTag } from "../parts/bot-tag";
import { TextField } from "../parts/field";
import { useKeptFocus } from "../parts/kept-focus";
import { LoadError } from "../parts/load-error";
import { Row } from "../parts/rows";
import { TimeoutMark } from "../parts/timeout-mark";
import { useDebounced, useLoad } from "../parts/use-load";
import { onKeys } from "../state/key";
import { nameHere } from "../state/nickname";
import { pageOf, readPages } from "../state/pages";
import { keepUsers, type User, userOf } from "../state/user";
import { text } from "../text";
import { read } from "../wire/connection";
import { MemberLink } from "./member-link";
import * as css from "./person.module.css";

interface RowProps {
  userId: string;
  /** Shown below the name. By default it is the username. */
  about?: ComponentChildren;
  /** The community whose member page the name leads to. */
  linkIn?: string;
  /** A checkbox before the picture. */
  before?: ComponentChildren;
  /** Buttons at the end of the row. */
  children?: ComponentChildren;
}

/** A person in a list on a settings page. */
export function PersonRow({ userId: id, about, linkIn, before, children }: RowProps) {
  const user = userOf(id);
  const face = <Avatar user={user ?? { id, avatarUrl: null }} size="small" />;
  return (
    <Row
      start={
        <>
          {before}
          {face}
        </>
      }
      title={
        <>
          {user && linkIn ? <MemberLink communityId={linkIn} userId={id} /> : nameHere(user) || text.common.somebody}{" "}
          <BotTag of={user} /> <TimeoutMark communityId={linkIn} userId={id} />
        </>
      }
      hint={about ?? usernameIfDifferent(user)}
    >
      {children}
    </Row>
  );
}

/** The username, if the person has another display name. */
const usernameIfDifferent = (user: User | undefined) => nameHere(user) !== user?.username && user?.username;

interface PickerProps {
  label: string;
  placeholder?: string;
  /** Names what picking a person does, for screen readers. */
  action?: (name: string) => string;
  /** Without it, the picker finds all users of the server. */
  communityId?: string;
  /** The ids of people who can't be picked, because they are in the list already. */
  without?: ReadonlySet<string>;
  onPick: (userId: string) => void;
}

const maxResults = 6;
const limit = 50;

/** A search field for members. A click on a result picks the member, and Enter picks the first one. */
export function PersonPicker({
  label,
  placeholder,
  action = text.member.add,
  communityId,
  without,
  onPick,
}: PickerProps) {
  const [query, setQuery] = useState("");
  /** The text for which Enter was pressed before its results arrived. */
  const entered = useRef("");
  const wanted = query.trim();
  const settled = useDebounced(wanted, 150);
  const search = useLoad("members", `${communityId} ${settled}`, async () => {
    if (!settled) return null;
    const { rows } = await readPages(async (continuationToken) => {
      const members = communityId
        ? await read("member.search", { communityId, query: settled, limit, continuationToken })
        : (await read("user.search", { q: settled, limit, continuationToken })).map((user) => ({
            user,
            userId: user.id,
          }));
      keepUsers(members.map(({ user }) => user));
      const page = pageOf<{ userId: string }>(members, limit, ({ userId }) => userId);
      return { ...page, rows: page.rows.filter(({ userId }) => !without?.has(userId)) };
    }, maxResults);
    return { members: rows, query: settled };
  });
  const found = wanted ? search.value : undefined;
  const results = found?.members.filter(({ userId }) => !without?.has(userId)).slice(0, maxResults);
  const pick = (userId: string) => {
    onPick(userId);
    setQuery("");
  };
  const pickFirst = () => {
    entered.current = found?.query === wanted ? "" : wanted;
    if (!entered.current && results?.[0]) pick(results[0].userId);
  };
  useEffect(() => {
    if (found && found.query === entered.current) pickFirst();
  }, [found]);
  return (
    <div class={css.picker} {...useKeptFocus<HTMLDivElement>()}>
      <TextField
        name="person"
        type="search"
        label={label}
        autocomplete="off"
        placeholder={placeholder ?? text.member.findMember}
        value={query}
        onKeyDown={onKeys({ Enter: pickFirst })}
        onInput={(event) => {
          entered.current = "";
          setQuery(event.currentTarget.value);
        }}
      />
      <LoadError of={search} />
      {results?.map(({ userId }) => (
        <SearchResult key={userId} userId={userId} action={action} onClick={() => pick(userId)} />
      ))}
      {results?.length === 0 && <small>{communityId ? text.member.nobodyFound : text.people.exactUsername}</small>}
    </div>
  );
}

interface ResultProps {
  userId: string;
  action: (name: string) => string;
  onClick: () => void;
}

function SearchResult({ userId: id, action, onClick }: ResultProps) {
  const user = userOf(id);
  if (!user) return null;
  return (
    <button type="button" aria-label={action(nameHere(user))} onClick={onClick}>
      <Avatar user={user} size="tiny" />
      <span>{nameHere(user)}</span>
      {usernameIfDifferent(user) && <small>{user.username}</small>}
    </button>
  );
}
