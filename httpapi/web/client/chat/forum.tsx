import { BookOpen, CheckCheck, ChevronDown, Plus, Search, Settings, SlidersHorizontal } from "lucide";
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { openChannelSettings } from "../channel/channel-menu";
import { PendingNotice } from "../community/welcome";
import { TimeoutNotice } from "../moderation/timeout-notice";
import { Nest } from "../parts/bird";
import { MessageBoundary } from "../parts/boundary";
import { Button, IconButton } from "../parts/button";
import { Choice } from "../parts/choice";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import { Select } from "../parts/select";
import { onNextFrame } from "../parts/settled";
import { toastFailure } from "../parts/toast";
import { useDebounced, useLoad } from "../parts/use-load";
import { HoldNotice } from "../safety/hold-notice";
import { maxPostQuery } from "../sdk/limits";
import type { Channel, Forum as ForumSettings } from "../sdk/types";
import { isBlocked } from "../state/block";
import { holdIn } from "../state/community-permission";
import { isPendingIn } from "../state/joining";
import { onKeys } from "../state/key";
import { narrow, panel } from "../state/panel";
import { lacks, may } from "../state/permission";
import { followPosts, loadMorePosts, loadPosts } from "../state/post";
import { type PostList, type PostQuery, shownPosts } from "../state/post-list";
import type { Loadable } from "../state/resource";
import { route } from "../state/route";
import { timeoutIn } from "../state/timeout";
import { markRead, unreadOf } from "../state/unread";
import type { MessageWindow } from "../state/window";
import { text } from "../text";
import { command, read } from "../wire/connection";
import * as css from "./forum.module.css";
import { enterForm, isAtForm, leaveEntry, openPost } from "./forum-history";
import { isLookingAt } from "./looking";
import { Guidelines, NewPost } from "./new-post";
import { PostRow } from "./post-row";
import { existingTags, TagButtons } from "./tags";

interface Props {
  channel: Channel;
  forum: ForumSettings;
  /** The first messages of the posts. */
  messages: MessageWindow;
}

/** What a forum shows in place of messages: its posts with search and filters, or the form for a new one. */
export function Forum({ channel, forum, messages }: Props) {
  const [isWriting, setWriting] = useState(isAtForm);
  useLayoutEffect(() => setWriting(isAtForm()), [route.value]);
  const [typed, setTyped] = useState("");
  const [chosenSort, setSort] = useState<PostQuery["sort"]>();
  const [chosenTags, setTags] = useState<string[]>([]);
  const [solved, setSolved] = useState<PostQuery["solved"]>("");
  const q = useDebounced(typed.trim());
  const sort = chosenSort ?? forum.defaultSort;
  const tags = existingTags(forum, chosenTags);
  const key = JSON.stringify([sort, tags, solved, q]);
  const query = useMemo(() => ({ channelId: channel.id, sort, tags, solved, q }), [key]);
  const list = useLoad("posts", key, () => loadPosts(query));
  useLayoutEffect(() => followPosts(list, query), [query]);
  useLinkedPost();
  useMarkChannelRead(messages);
  const root = useRef<HTMLDivElement>(null);
  const links = () => [...(root.current?.querySelectorAll<HTMLElement>("[data-post]") ?? [])];
  useFocusAfterPost(links);

  const { communityId } = channel;
  const [showsFilters, setShowsFilters] = useState(false);
  const mayPost = !lacks("CREATE_MESSAGE", channel) && !isPendingIn(communityId) && !timeoutIn(communityId);
  const clearFilters = () => {
    setTyped("");
    setTags([]);
    setSolved("");
  };
  const write = () => {
    enterForm(channel);
    setWriting(true);
  };
  const endWriting = (postId?: string) => {
    setWriting(false);
    if (postId) {
      clearFilters();
      openPost(channel, postId);
    } else {
      leaveEntry();
      onNextFrame(() => root.current?.querySelector("button")?.focus());
    }
  };
  if (isWriting) return <NewPost channel={channel} forum={forum} onEnd={endWriting} />;

  const move = (step: number) => (event: KeyboardEvent) => {
    const all = links();
    const from = all.findIndex((link) => link.closest("li")?.contains(event.target as Node));
    (all[from + step] ?? (step < 0 ? root.current?.querySelector("input") : undefined))?.focus();
  };
  const listKeys = onKeys({
    ArrowDown: move(1),
    ArrowUp: move(-1),
    Home: () => links()[0]?.focus(),
    End: () => links().at(-1)?.focus(),
    N: mayPost && write,
  });
  return (
    <div ref={root} class={css.forum}>
      <div class={`${css.controls} ${showsFilters ? "" : css.folded}`} data-region>
        <div class={css.bar}>
          <label class={css.search}>
            <Icon of={Search} />
            <input
              dir="auto"
              type="search"
              aria-label={text.forum.search}
              placeholder={narrow.value ? text.chat.search : text.forum.search}
              maxLength={maxPostQuery}
              value={typed}
              onInput={(event) => setTyped(event.currentTarget.value)}
              onKeyDown={onKeys({ ArrowDown: move(1) })}
            />
          </label>
          {narrow.value && (
            <IconButton
              icon={SlidersHorizontal}
              label={text.forum.filters}
              aria-expanded={showsFilters}
              pressed={!!solved || tags.length > 0}
              onClick={() => setShowsFilters(!showsFilters)}
            />
          )}
          {mayPost && (
            <Button kind="primary" icon={Plus} onClick={write}>
              {text.forum.newPost}
            </Button>
          )}
          <span class={css.tools}>
            <IconButton
              icon={CheckCheck}
              label={text.forum.markAllRead}
              onClick={() => command("post.markAllRead", { channelId: channel.id }).catch(toastFailure)}
            />
            {may("UPDATE_CHANNEL", channel) && (
              <IconButton
                icon={Settings}
                label={text.forum.settings}
                onClick={() => openChannelSettings(channel, "forum")}
              />
            )}
          </span>
        </div>
        <div class={css.filters}>
          <Choice
            label={text.forum.status}
            value={solved}
            onChange={setSolved}
            options={[
              { value: "", name: text.forum.all },
              { value: "false", name: text.forum.unsolved },
              { value: "true", name: text.forum.solved },
            ]}
          />
          <Select
            label={text.forum.sort}
            value={sort}
            disabled={!!q}
            onChange={setSort}
            options={(["ACTIVITY", "CREATION"] as const).map((value) => ({ value, name: text.forum.sorts[value] }))}
          />
        </div>
        {forum.tags.length > 0 && (
          <fieldset class={css.tags} aria-label={text.forum.filterByTag}>
            <TagButtons forum={forum} chosen={tags} onChange={setTags} />
          </fieldset>
        )}
      </div>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the keys only move between the links inside */}
      <div class={css.scroller} data-region onKeyDown={listKeys}>
        {isPendingIn(communityId) && <PendingNotice communityId={communityId} />}
        {holdIn(communityId) && <HoldNotice communityId={communityId} />}
        {timeoutIn(communityId) && <TimeoutNotice communityId={communityId} />}
        {forum.guidelines && !q && (
          <details class={css.guidelines}>
            <summary>
              <Icon of={BookOpen} />
              {text.forum.guidelines}
              <Icon of={ChevronDown} />
            </summary>
            <Guidelines text={forum.guidelines} />
          </details>
        )}
        <LoadError of={list} />
        <Posts list={list} query={query} mayPost={mayPost} onClearFilters={clearFilters} />
      </div>
    </div>
  );
}

function Posts(props: { list: Loadable<PostList>; query: PostQuery; mayPost: boolean; onClearFilters: () => void }) {
  const { list, query, mayPost, onClearFilters } = props;
  const loaded = list.value;
  const more = useRef<HTMLDivElement>(null);
  const loadMore = () => loadMorePosts(list, query).catch(toastFailure);
  useEffect(() => {
    if (!more.current) return;
    const observer = new IntersectionObserver((entries) => entries.at(-1)?.isIntersecting && loadMore());
    observer.observe(more.current);
    return () => observer.disconnect();
  }, [query, loaded?.continuationToken]);
  if (!loaded) return null;
  const posts = shownPosts(loaded, query).filter(({ message }) => !isBlocked(message.authorId ?? ""));
  const openId = panel.value?.show === "thread" ? panel.value.parentId : undefined;
  const isEmpty = posts.length === 0 && !loaded.continuationToken && list.isCurrent;
  if (isEmpty && (query.q || query.solved || query.tags.length > 0))
    return (
      <div class={css.empty} role="status">
        <p>{text.forum.noMatches}</p>
        <Button onClick={onClearFilters}>{text.forum.clearFilters}</Button>
      </div>
    );
  if (isEmpty)
    return (
      <div class={css.empty}>
        <Nest />
        <h2>{text.forum.emptyTitle}</h2>
        {mayPost && <p>{text.forum.emptyText}</p>}
      </div>
    );
  return (
    <>
      <ul class={css.posts} aria-label={text.forum.posts}>
        {posts.map((post) => (
          <MessageBoundary key={post.message.id} resetOn={post}>
            <PostRow post={post} isOpen={post.message.id === openId} />
          </MessageBoundary>
        ))}
      </ul>
      {loaded.continuationToken && (
        <div ref={more} class={css.more}>
          <Button onClick={loadMore}>{text.forum.morePosts}</Button>
        </div>
      )}
    </>
  );
}

/** Opens the post that the URL names. `openMessage` does that for a reply, and says if the message is gone. */
function useLinkedPost() {
  const request = route.value;
  useEffect(() => {
    if (request.at !== "community" || !request.messageId) return;
    read("message.get", { id: request.messageId }).then(
      ({ id, parentMessageId }) => {
        if (!parentMessageId && route.peek() === request) panel.value = { show: "thread", parentId: id };
      },
      () => undefined,
    );
  }, [request]);
}

/** A look at the list marks the forum as read in the sidebar. Each post keeps its own mark. */
function useMarkChannelRead(messages: MessageWindow) {
  const hasNew = unreadOf(messages.conversation.id).messages > 0 && isLookingAt(messages) && messages.loaded.value;
  useEffect(() => {
    if (!hasNew) return;
    void messages.toEnd().then(() => {
      const last = messages.rows.peek().at(-1);
      if (last) markRead(messages.conversation, last.id);
    });
  }, [hasNew]);
}

/** When a post closes, its link gets the focus, so that the arrow keys go on from there. */
function useFocusAfterPost(links: () => HTMLElement[]) {
  const openId = panel.value?.show === "thread" ? panel.value.parentId : undefined;
  const before = useRef(openId);
  useEffect(() => {
    if (before.current && !openId && document.activeElement === document.body)
      (links().find((link) => link.dataset.post === before.current) ?? links()[0])?.focus();
    before.current = openId;
  }, [openId]);
}
