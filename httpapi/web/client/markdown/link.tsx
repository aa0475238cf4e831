import type { ComponentChildren } from "preact";
import { channelOf } from "../state/channel";
import { distinctName } from "../state/channel-name";
import { communityHere, communityOf } from "../state/community";
import { groupOf, nameOfGroup } from "../state/group";
import { resource } from "../state/loader";
import { isRefusal } from "../state/resource";
import { ownAddress, parse as parseRoute, pathOf } from "../state/route";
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
  const address = ownAddress(new URL(to));
  if (!allowed.has(address.protocol)) return children;
  const path = pathInClient(address);
  if (path) {
    const [, post, reply] =
      /^\/public\/posts\/([\w-]{36})(?:#([\w-]{36}))?$/.exec(address.pathname + address.hash) ?? [];
    if (post && text === to) return <PublicLink to={to} id={reply ?? post} />;
    const id = text === to && conversationIn(address);
    const target = parseRoute(path);
    if (id && "messageId" in target && target.messageId)
      return <MessageChip path={path} id={id} threadId={channelOf(id)?.forum && target.messageId} />;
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
      {text && !beginsWith(text, destination) && (
        <small class={css.host} data-link-host>
          {" "}
          ({destination})
        </small>
      )}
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

/** Where a message is, and the name of its thread; null if the user can't read it. */
const linked = resource({
  subject: "thread",
  load: (id) => locate(id).catch((failure) => (isRefusal(failure) ? null : Promise.reject(failure))),
});

async function locate(id: string) {
  const message = await read("message.get", { id });
  const first = message.parentMessageId ? await read("message.get", { id: message.parentMessageId }) : message;
  return { channelId: message.channelId ?? "", isReply: first !== message, title: first.extra?.thread?.name };
}

/** A link to a public page keeps members in the client. */
function PublicLink({ to, id }: { to: string; id: string }) {
  const found = linked.at(id).value;
  const channel = found && channelOf(found.channelId);
  if (!channel) return <a href={to}>{to}</a>;
  const path = (found.isReply ? pathOf.channel : pathOf.thread)(channel.communityId, channel.id, id);
  return <MessageChip path={path} id={channel.id} threadId={id} />;
}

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
        ? `${name} › ${threadId ? linked.at(threadId).value?.title || text.chat.thread : text.chat.message}`
        : text.chat.unknownMessage}
    </a>
  );
}

/** Whether a reader can tell the destination from the text of a link. */
function beginsWith(text: string, destination: string): boolean {
  const withoutWww = (name = "") => name.toLowerCase().replace(/^www\./, "");
  return withoutWww(/^(?:https?:\/\/|mailto:)?([^/?#]*)/i.exec(text)?.[1]) === withoutWww(destination);
}
