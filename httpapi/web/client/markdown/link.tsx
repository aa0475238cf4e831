import type { ComponentChildren } from "preact";
import { channelOf } from "../state/channel";
import { distinctName } from "../state/channel-name";
import { communityHere, communityOf } from "../state/community";
import { groupOf, nameOfGroup } from "../state/group";
import { resource } from "../state/loader";
import { isRefusal } from "../state/resource";
import { parse as parseRoute } from "../state/route";
import { text } from "../text";
import { read } from "../wire/connection";
import * as css from "./markdown.module.css";
import * as mention from "./mention.module.css";

const allowed = new Set(["http:", "https:", "mailto:"]);

interface Props {
  to: string;
  /** What the children say. If that is not the address, the host is shown after the link. */
  text?: string;
  children: ComponentChildren;
}

/** A link to another page, or to a place in this client. */
export function Link({ to, text = "", children }: Props) {
  if (!URL.canParse(to)) return children;
  const address = new URL(to);
  if (!allowed.has(address.protocol)) return children;
  const path = pathInClient(address);
  if (path) {
    const id = text === to && conversationIn(address);
    const target = parseRoute(path);
    if (id && "messageId" in target && target.messageId) return <MessageChip path={path} id={id} />;
    const threadId = address.searchParams.get("thread");
    if (id && threadId) return <MessageChip path={path} id={id} threadId={threadId} />;
    return <a href={path}>{children}</a>;
  }
  const destination = address.host || address.pathname; // of mailto:
  return (
    <>
      <a href={address.href} title={text && address.href} target="_blank" rel="noreferrer noopener">
        {children}
      </a>
      {text && !beginsWith(text, destination) && <small class={css.host}> ({destination})</small>}
    </>
  );
}

const conversationIn = ({ pathname }: URL) => /^\/(?:c\/[\w-]{36}|dm)\/([\w-]{36})/.exec(pathname)?.[1];

/** Where a link leads in this client, if it does. Imports and other addresses of this server leave links with other hosts. */
export function pathInClient(address: URL): string | undefined {
  const id = conversationIn(address);
  const isHere = address.origin === location.origin || (id && (channelOf(id) || groupOf(id)));
  if (!isHere || address.pathname.startsWith("/api/")) return undefined;
  const path = address.hash.startsWith("#/") ? address.hash.slice(1) : address.pathname + address.search;
  return path.replace(/^[/\\]+/, "/"); // two slashes would lead to another server
}

const threadNames = resource({
  subject: "thread",
  load: (id) =>
    read("message.get", { id }).then(
      ({ extra }) => extra?.thread?.name ?? "",
      (failure) => (isRefusal(failure) ? "" : Promise.reject(failure)),
    ),
});

/** A link to a message or thread. It names only what the reader can see. */
function MessageChip({ path, id, threadId }: { path: string; id: string; threadId?: string }) {
  const channel = channelOf(id);
  const elsewhere = channel && channel.communityId !== communityHere.value && communityOf(channel.communityId)?.name;
  const name = channel
    ? `${elsewhere ? `${elsewhere} › ` : ""}#${distinctName(channel)}`
    : groupOf(id) && nameOfGroup(id);
  return (
    <a class={mention.mention} href={path}>
      {name
        ? `${name} › ${threadId ? threadNames.at(threadId).value || text.chat.thread : text.chat.message}`
        : text.chat.unknownMessage}
    </a>
  );
}

/** Whether a reader can tell the destination from the text of a link. */
function beginsWith(text: string, destination: string): boolean {
  const withoutWww = (name = "") => name.toLowerCase().replace(/^www\./, "");
  return withoutWww(/^(?:https?:\/\/|mailto:)?([^/?#]*)/i.exec(text)?.[1]) === withoutWww(destination);
}
