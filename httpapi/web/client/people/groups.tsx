import { BellOff, Clapperboard, Search, SquarePen, Users } from "lucide";
import { useRef, useState } from "preact/hooks";
import { followArrowKeys } from "../parts/arrow-keys";
import { Badge } from "../parts/badge";
import { BotTag } from "../parts/bot-tag";
import { ExcerptBoundary } from "../parts/boundary";
import { Button, IconButton } from "../parts/button";
import { contextMenu } from "../parts/context-menu";
import { Icon } from "../parts/icon";
import { memo } from "../parts/memo";
import type { DirectGroup } from "../sdk/types";
import { openRequestCount } from "../state/friend-request";
import { botIn, groupOf, groups, isClosed, nameOfGroup } from "../state/group";
import { onKeys } from "../state/key";
import { badgeOfGroup } from "../state/marks";
import { muteOf } from "../state/mute";
import { go, pathOf, route } from "../state/route";
import { text } from "../text";
import { brief } from "../text/format";
import { openGroupMenu } from "./context-menu";
import * as css from "./groups.module.css";
import { isNamed } from "./named";
import { NewMessage } from "./new-message";
import { GroupPicture } from "./picture";
import { Preview } from "./preview";

/** The sidebar with the user's direct messages. */
export function Groups({ openId }: { openId?: string }) {
  const [writing, setWriting] = useState(false);
  const [query, setQuery] = useState("");
  return (
    <>
      <header class={css.head}>
        <h2>{text.people.messages}</h2>
        <IconButton icon={SquarePen} label={text.people.newMessage} onClick={() => setWriting(true)} />
      </header>
      <Filter value={query} onChange={setQuery} />
      <div ref={followArrowKeys} class={css.list}>
        {!query && <FriendsLink />}
        {!query && <ClipsLink />}
        <Conversations openId={openId} query={query} onNew={() => setWriting(true)} />
      </div>
      {writing && <NewMessage name={query} onClose={() => setWriting(false)} />}
    </>
  );
}

/** The field that filters the list. Enter opens the first conversation in it. */
function Filter({ value, onChange }: { value: string; onChange: (value: string) => void }) {
  const openFirst = () => {
    const first = value && groups.value?.find(matching(value));
    if (first) go(pathOf.group(first.id));
  };
  const handleKey = onKeys({ Escape: value !== "" && (() => onChange("")), Enter: openFirst });
  return (
    <label class={css.filter}>
      <Icon of={Search} />
      <input
        dir="auto"
        type="search"
        value={value}
        placeholder={text.people.findConversation}
        aria-label={text.people.findConversation}
        autocomplete="off"
        onInput={(event) => onChange(event.currentTarget.value)}
        onKeyDown={handleKey}
      />
    </label>
  );
}

/** Returns a function that reports whether the name of a group or of one of its members contains a text. */
const matching = (query: string) => (group: DirectGroup) => {
  const names = group.members.flatMap(({ user }) => [user.username, user.displayName ?? ""]);
  return isNamed([nameOfGroup(group.id), ...names], query);
};

function FriendsLink() {
  const currentRoute = route.value;
  const requests = openRequestCount.value;
  return (
    <a
      class={css.link}
      href="/friends"
      aria-current={currentRoute.at === "page" && currentRoute.page === "friends" ? "page" : undefined}
    >
      <Icon of={Users} />
      <span>{text.people.friends}</span>
      <Badge count={requests} label={text.people.requests(requests)} />
    </a>
  );
}

function ClipsLink() {
  const currentRoute = route.value;
  return (
    <a
      class={css.link}
      href="/clips"
      aria-current={currentRoute.at === "page" && currentRoute.page === "clips" ? "page" : undefined}
    >
      <Icon of={Clapperboard} />
      <span>{text.call.clips}</span>
    </a>
  );
}

/** The list of conversations, those with unread messages first. */
function Conversations({ openId, query, onNew }: { openId?: string; query: string; onNew: () => void }) {
  const all = groups.value;
  const isUnread = useIsUnread(openId);
  if (!all) return null;
  const found = all.filter(query ? matching(query) : ({ id }) => id === openId || !isClosed(id));
  if (found.length === 0)
    return (
      <div class={css.empty}>
        <p>{query ? text.people.nothingFound(query) : text.people.noConversationsText}</p>
        <Button size="small" onClick={onNew}>
          {query ? text.people.writeToSomebody : text.people.newMessage}
        </Button>
      </div>
    );
  const first = found.filter(isUnread);
  const rest = found.filter((group) => !isUnread(group));
  return (
    <>
      <Section title={text.people.waiting} groups={first} openId={openId} />
      <Section title={first.length > 0 ? text.people.earlier : undefined} groups={rest} openId={openId} />
    </>
  );
}

/**
 * Returns a function that reports whether a conversation belongs to the unread ones. The open conversation stays where it
 * was when the user opened it, so that its row does not move away from the mouse.
 */
function useIsUnread(openId: string | undefined): (group: DirectGroup) => boolean {
  const opened = useRef<{ id?: string; waited: boolean }>({ waited: false });
  if (opened.current.id !== openId) opened.current = { id: openId, waited: !!openId && unreadIn(groupOf(openId)) > 0 };
  return (group) => (group.id === openId ? opened.current.waited : unreadIn(group) > 0);
}

const unreadIn = (group: DirectGroup | undefined) => (group ? badgeOfGroup(group) : 0);

interface SectionProps {
  title?: string;
  groups: DirectGroup[];
  openId?: string;
}

const Section = ({ title, groups, openId }: SectionProps) =>
  groups.length > 0 && (
    <section>
      {title && <h3>{title}</h3>}
      <ul>
        {groups.map((group) => (
          <li key={group.id} class={css.slot} {...contextMenu((anchor) => openGroupMenu(anchor, group.id))}>
            <Row group={group} isOpen={group.id === openId} />
          </li>
        ))}
      </ul>
    </section>
  );

const Row = memo(({ group, isOpen }: { group: DirectGroup; isOpen: boolean }) => {
  const messages = isOpen ? 0 : unreadIn(group);
  const at = group.lastMessage?.sentAt;
  return (
    <a
      class={`${css.row} ${messages > 0 ? css.unread : ""}`}
      href={pathOf.group(group.id)}
      aria-current={isOpen ? "page" : undefined}
    >
      <GroupPicture groupId={group.id} />
      <b>
        {nameOfGroup(group.id)} <BotTag of={botIn(group.id)} />
      </b>
      {muteOf(group.id) ? (
        <span class={css.muted} role="img" aria-label={text.common.muted}>
          <Icon of={BellOff} />
        </span>
      ) : (
        at && <time dateTime={at}>{brief(at)}</time>
      )}
      <small dir="auto">
        <ExcerptBoundary resetOn={group}>
          <Preview group={group} />
        </ExcerptBoundary>
      </small>
      <Badge count={messages} label={text.people.unread(messages)} class={css.count} />
    </a>
  );
});
