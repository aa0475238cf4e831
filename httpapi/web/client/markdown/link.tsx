import type { ComponentChildren } from "preact";
import { channelOf } from "../state/channel";
import { distinctName } from "../state/channel-name";
import { communityHere, communityOf } from "../state/community";
import { groupOf, nameOfGroup } from "../state/group";
import { parse as parseRoute } from "../state/route";
import { text } from "../text";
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
  // Imports and earlier addresses of this server leave links with other hosts.
  const [, channelId = "", groupId = ""] =
    /^\/(?:c\/[\w-]{36}\/([\w-]{36})|dm\/([\w-]{36}))/.exec(address.pathname) ?? [];
  const isHere =
    address.origin === location.origin || (channelId && channelOf(channelId)) || (groupId && groupOf(groupId));
  if (isHere && !address.pathname.startsWith("/api/")) {
    const path = address.hash.startsWith("#/") ? address.hash.slice(1) : address.pathname + address.search;
    const target = parseRoute(path);
    if (text === to && (channelId || groupId) && "messageId" in target && target.messageId)
      return <MessageChip path={path} id={channelId || groupId} />;
    // A path that begins with two slashes would lead to another server.
    return <a href={path.replace(/^[/\\]+/, "/")}>{children}</a>;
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

/** A link to a message. It names only what the reader's own lists have, and asks the server nothing. */
function MessageChip({ path, id }: { path: string; id: string }) {
  const channel = channelOf(id);
  const elsewhere = channel && channel.communityId !== communityHere.value && communityOf(channel.communityId)?.name;
  const name = channel
    ? `${elsewhere ? `${elsewhere} › ` : ""}#${distinctName(channel)}`
    : groupOf(id) && nameOfGroup(id);
  return (
    <a class={mention.mention} href={path}>
      {name ? `${name} › ${text.chat.message}` : text.chat.unknownMessage}
    </a>
  );
}

/** Whether a reader can tell the destination from the text of a link. */
function beginsWith(text: string, destination: string): boolean {
  const withoutWww = (name = "") => name.toLowerCase().replace(/^www\./, "");
  return withoutWww(/^(?:https?:\/\/|mailto:)?([^/?#]*)/i.exec(text)?.[1]) === withoutWww(destination);
}
