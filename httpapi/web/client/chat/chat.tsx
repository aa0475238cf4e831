import { Hash, Pin, Search as SearchIcon, Users } from "lucide";
import { useEffect, useMemo } from "preact/hooks";
import { CallButton } from "../call/start";
import { Composer } from "../composer/composer";
import { writeFromAnywhere } from "../composer/write-from-anywhere";
import { TimeoutNotice } from "../manage/notice";
import { NotificationLevel } from "../notice/level";
import { Boundary, OverlayBoundary } from "../parts/boundary";
import { IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { lazily } from "../parts/lazily";
import { toast } from "../parts/toast";
import { Members } from "../people/members";
import { GroupPicture } from "../people/picture";
import { channelOf } from "../state/channel";
import type { Conversation } from "../state/conversation";
import { groupOf, nameOfGroup } from "../state/group";
import { phase } from "../state/me";
import { panel, togglePanel } from "../state/panel";
import { route } from "../state/route";
import { openMessage, openTimeline, timelineOf } from "../state/timeline";
import { timeoutIn } from "../state/timeout";
import { endMarkedUnread, markRead } from "../state/unread";
import { text } from "../text";
import { explain } from "../text/failure";
import type { Failure } from "../wire/failure";
import * as css from "./chat.module.css";
import { DeleteMessage } from "./delete-message";
import { MessageList } from "./message-list";
import { MessageTools } from "./message-tools";
import { Typing } from "./typing";

const Search = lazily(() => import("../find/search-panel").then((part) => part.SearchPanel));
const Pins = lazily(() => import("./pins").then((part) => part.Pins));
const Thread = lazily(() => import("./thread").then((part) => part.Thread));

interface Props {
  where: Conversation;
  communityId?: string;
  /** The message to scroll to, if the URL names one. */
  messageId?: string;
}

/** A conversation: its header, its messages, the text box, and the open panel beside them. */
export function Chat({ where, communityId, messageId }: Props) {
  const messages = useMemo(() => timelineOf(where, communityId), [where.id, communityId]);
  const request = messageId && route.value; // changes when the user goes to the same message again
  useEffect(() => {
    if (phase.peek() !== "in") return;
    if (messageId)
      openMessage(messages, messageId).catch((reason: Failure) =>
        toast(reason.temporary ? explain(reason) : text.chat.messageGone, "error"),
      );
    else void openTimeline(messages);
  }, [messages, request]);
  useEffect(writeFromAnywhere, []);
  useEffect(() => () => endMarkedUnread(where.id), [where.id]);
  const openPanel = panel.value;
  const name = communityId ? (channelOf(where.id)?.name ?? "") : nameOfGroup(where.id);

  // Escape marks the conversation as read and scrolls to its end.
  const handleEscape = (event: KeyboardEvent) => {
    if (event.key !== "Escape" || event.defaultPrevented || document.querySelector("dialog[open], :popover-open"))
      return;
    void messages.toEnd().then(() => {
      const last = messages.rows.peek().at(-1);
      if (last) markRead(where, last.id);
      messages.firstUnread.value = undefined;
      if (last) messages.target.value = { messageId: last.id };
    });
  };
  return (
    <>
      <header class={css.head}>
        <h1>
          {communityId ? <Icon of={Hash} /> : <GroupPicture groupId={where.id} size="row" />}
          <span>{name}</span>
        </h1>
        <div class={css.tools}>
          {where.kind === "channel" ? <NotificationLevel channelId={where.id} /> : <CallButton groupId={where.id} />}
          {communityId && (
            <IconButton
              icon={Pin}
              label={text.chat.pins}
              pressed={openPanel?.show === "pins"}
              onClick={() => togglePanel({ show: "pins" })}
            />
          )}
          <IconButton
            icon={Users}
            label={text.chat.members}
            pressed={openPanel?.show === "members"}
            onClick={() => togglePanel({ show: "members" })}
          />
          <IconButton
            icon={SearchIcon}
            label={text.chat.search}
            pressed={openPanel?.show === "search"}
            onClick={() => togglePanel({ show: "search" })}
          />
        </div>
      </header>
      <div class={css.columns}>
        {/* biome-ignore lint/a11y/noStaticElementInteractions: only a shortcut for what scrolling does as well */}
        <div class={css.talk} onKeyDown={handleEscape}>
          <Boundary key={where.id}>
            <MessageList messages={messages} communityId={communityId} />
          </Boundary>
          <div class={css.dock}>
            {groupOf(where.id)?.otherUserDeleted && (
              <p class={css.hint} role="status">
                {text.people.otherUserDeleted}
              </p>
            )}
            {communityId && timeoutIn(communityId) ? (
              <TimeoutNotice communityId={communityId} />
            ) : (
              <Boundary key={where.id}>
                <Composer where={where} name={communityId ? `#${name}` : name} />
              </Boundary>
            )}
            <Typing where={where} />
          </div>
        </div>
        <Boundary resetOn={openPanel}>
          {openPanel?.show === "members" && <Members communityId={communityId} conversationId={where.id} />}
          {openPanel?.show === "search" && <Search where={where} communityId={communityId} />}
          {openPanel?.show === "pins" && communityId && <Pins channelId={where.id} communityId={communityId} />}
          {openPanel?.show === "thread" && <Thread parentId={openPanel.parentId} communityId={communityId} />}
        </Boundary>
      </div>
      <OverlayBoundary resetOn={where.id}>
        <MessageTools />
        <DeleteMessage />
      </OverlayBoundary>
    </>
  );
}
