import { Globe } from "lucide";
import { useEffect, useMemo } from "preact/hooks";
import { CallPane } from "../call/pane";
import { CallButton } from "../call/start";
import { focusTextBoxNow, writeFromAnywhere } from "../composer/focus";
import { SearchPanel } from "../find/search-panel"; // not on demand: what is typed after Ctrl+F would go to the text box
import { OfferBar } from "../notice/offer";
import { useShownMessages } from "../offline/restore";
import { BotTag } from "../parts/bot-tag";
import { Boundary, OverlayBoundary } from "../parts/boundary";
import { IconButton } from "../parts/button";
import { channelIcon } from "../parts/channel-icon";
import { Icon } from "../parts/icon";
import { onDemand } from "../parts/on-demand";
import { isFocusFree } from "../parts/page-focus";
import { StaffMark } from "../parts/staff-mark";
import { ToastDock, toast } from "../parts/toast";
import { Members } from "../people/members";
import { GroupPicture } from "../people/picture";
import type { Failure } from "../sdk/failure";
import { channelOf } from "../state/channel";
import type { Conversation } from "../state/conversation";
import { botIn, groupOf, nameOfGroup, othersIn } from "../state/group";
import { prepareJumpToEnd } from "../state/jump";
import { onKeys } from "../state/key";
import { phase } from "../state/me";
import { threadWithUnseenMention } from "../state/notification";
import { panel } from "../state/panel";
import { isPublished, lacks } from "../state/permission";
import { pathOf, positionInHistory, route } from "../state/route";
import { staffOf } from "../state/staff";
import { openMessage, openTimeline, returnTo, timelineOf } from "../state/timeline";
import { earlierMentionsIn, endMarkedUnread, markRead } from "../state/unread";
import { userOf } from "../state/user";
import { text } from "../text";
import { explain } from "../text/failure";
import * as css from "./chat.module.css";
import { DeleteMessage } from "./delete-message";
import { Dock } from "./dock";
import { keepFocusInChat } from "./keep-focus";
import { EarlierMention, ThreadMention } from "./mention-bar";
import { MessageList } from "./message-list";
import { MessageTools } from "./message-tools";
import { PanelButtons } from "./panel-buttons";
import { Thread } from "./thread";
import { Topic } from "./topic";
import { Typing } from "./typing";
import { Unavailable, whyUnavailable } from "./unavailable";

const Forum = onDemand(async () => (await import("./forum")).Forum);
const FileGallery = onDemand(async () => (await import("./file-gallery")).FileGallery);
const Pins = onDemand(async () => (await import("./pins")).Pins);
const ThreadList = onDemand(async () => (await import("./thread-list")).ThreadList);

interface Props {
  where: Conversation;
  communityId?: string;
  /** The message to scroll to, if the URL names one. */
  messageId?: string;
}

/** A conversation: its header, its messages, the text box, and the open panel beside them. */
export function Chat({ where, communityId, messageId }: Props) {
  const messages = useMemo(() => timelineOf(where, communityId), [where.id, communityId]);
  const shown = useShownMessages(messages);
  const earlier = useMemo(() => positionInHistory(where.id), [route.value, where.id]);
  const request = (messageId || earlier) && route.value; // changes when the user goes to the same message again
  useEffect(() => {
    if (phase.peek() !== "in") return;
    if (earlier) void returnTo(messages, earlier);
    else if (messageId)
      openMessage(messages, messageId).catch((reason: Failure) =>
        toast(reason.temporary ? explain(reason) : text.chat.messageGone, "error"),
      );
    else void openTimeline(messages);
  }, [messages, request]);
  useEffect(writeFromAnywhere, []);
  useEffect(keepFocusInChat, []);
  useEffect(() => () => endMarkedUnread(where.id), [where.id]);
  const openPanel = panel.value;
  // A panel that closes takes the focus with it.
  useEffect(() => {
    if (isFocusFree()) focusTextBoxNow();
  }, [openPanel]);
  const channel = communityId ? channelOf(where.id) : undefined;
  const name = communityId ? (channel?.name ?? "") : nameOfGroup(where.id);
  const bot = communityId ? undefined : botIn(where.id);

  const isVoice = channel?.type === "VOICE";
  const showsMembers = !communityId || (!isVoice && !lacks("READ_MEMBER", { id: where.id, communityId }));
  const threadMention = threadWithUnseenMention(where.id);
  const unavailable = whyUnavailable(messages, communityId);
  if (unavailable) return <Unavailable {...unavailable} communityId={communityId} />;

  // Escape marks the conversation as read and scrolls to its end.
  const handleEscape = () => {
    void prepareJumpToEnd(messages).then((mayJump) => {
      if (!mayJump) return;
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
          {communityId ? <Icon of={channelIcon(channel)} /> : <GroupPicture groupId={where.id} size="row" />}
          <span dir="auto">{name}</span>
          <BotTag of={bot} />
          {!communityId && <StaffMark of={staffPartnerIn(where.id)} />}
        </h1>
        {channel?.topic && <Topic name={name} topic={channel.topic} />}
        <div class={css.tools}>
          {where.kind === "group" && !bot && <CallButton groupId={where.id} />}
          {isPublished(channel) && (
            <IconButton
              icon={Globe}
              label={text.publication.openPage}
              onClick={() => open(pathOf.publicChannel(where.id))}
            />
          )}
          <PanelButtons channel={channel} isDirect={!communityId} showsMembers={showsMembers} />
        </div>
      </header>
      <div class={css.columns}>
        {isVoice && <CallPane channel={channel} />}
        {/* biome-ignore lint/a11y/noStaticElementInteractions: only a shortcut for what scrolling does as well */}
        <div class={css.talk} onKeyDown={onKeys({ Escape: handleEscape })}>
          {!channel?.forum && <OfferBar />}
          {!channel?.forum && !isVoice && !openPanel && <ToastDock onPhones />}
          <Boundary key={where.id}>
            {channel?.forum ? (
              <Forum channel={channel} forum={channel.forum} messages={messages} />
            ) : (
              <MessageList key={shown.isStored} messages={shown} communityId={communityId} />
            )}
          </Boundary>
          {threadMention && channel?.forum && (
            <div class={css.dock}>
              <ThreadMention parentId={threadMention} />
            </div>
          )}
          {!channel?.forum && (
            <div class={css.dock}>
              {threadMention && <ThreadMention parentId={threadMention} />}
              {earlierMentionsIn(where.id).map((item) => (
                <EarlierMention key={item.id} messages={messages} about={{ ...item, communityId }} />
              ))}
              <Dock messages={messages} communityId={communityId} name={communityId ? `#${name}` : name} />
              <Typing id={where.id} />
            </div>
          )}
        </div>
        <Boundary resetOn={openPanel}>
          {openPanel?.show === "members" && showsMembers && (
            <Members communityId={communityId} conversationId={where.id} />
          )}
          {openPanel?.show === "search" && <SearchPanel where={where} communityId={communityId} />}
          {openPanel?.show === "pins" && <Pins id={where.id} communityId={communityId} />}
          {openPanel?.show === "gallery" && <FileGallery where={where} communityId={communityId} />}
          {openPanel?.show === "threads" && communityId && <ThreadList channelId={where.id} />}
          {openPanel?.show === "thread" && <Thread {...openPanel} communityId={communityId} />}
        </Boundary>
      </div>
      <OverlayBoundary resetOn={where.id}>
        <MessageTools />
        <DeleteMessage />
      </OverlayBoundary>
    </>
  );
}

/** In a DM of two, whether the other user is staff. A group's name is anyone's choice, so it gets no mark. */
function staffPartnerIn(groupId: string) {
  const group = groupOf(groupId);
  const [other] = group && !group.isGroup ? othersIn(group) : [];
  return other ? staffOf(userOf(other)) : undefined;
}
