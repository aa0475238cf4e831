import { CheckCheck, Inbox as InboxIcon, Settings } from "lucide";
import { useEffect, useRef, useState } from "preact/hooks";
import { Badge } from "../parts/badge";
import { Nest } from "../parts/bird";
import { MessageBoundary } from "../parts/boundary";
import { Button, IconButton } from "../parts/button";
import { Choice } from "../parts/choice";
import { Icon } from "../parts/icon";
import { useKeptFocus } from "../parts/kept-focus";
import { LoadError } from "../parts/load-error";
import { toastFailure } from "../parts/toast";
import type { ShownNotification } from "../sdk/types";
import { isForUser, unreadItems } from "../state/notification";
import { go } from "../state/route";
import { unreadInInbox } from "../state/saved";
import { staffMessages } from "../state/staff-message";
import { text } from "../text";
import { day, startOfDay } from "../text/format";
import * as css from "./inbox.module.css";
import type { InboxRow } from "./inbox-row";
import { inboxRows, rowKey } from "./inbox-row";
import { complete, failure, followInbox, notifications as loaded, loadMore, loadNewest, markAllRead } from "./list";
import { NoticeRow } from "./notice-row";
import { QuietHours } from "./quiet-hours";
import { Reminders } from "./reminders";
import { reminders } from "./saved-list";
import { StaffMessages } from "./staff-messages";

type Filter = "forYou" | "threads" | "all";

/** Which notifications each filter shows. */
const filters: Record<Filter, (notice: ShownNotification) => boolean> = {
  forYou: isForUser,
  threads: ({ type, parentMessageId }) => type === "THREAD_REPLY" || !!parentMessageId,
  all: () => true,
};

/** The inbox: all notifications of the user, by day. */
export function Inbox() {
  const [filter, setFilter] = useState<Filter>("forYou");
  const hasSections = filter !== "threads";
  useEffect(followInbox, []);
  return (
    <>
      <header class={css.head}>
        <h1>
          <Icon of={InboxIcon} />
          {text.notice.inbox}
        </h1>
        {(unreadInInbox.value > 0 || !!unreadItems.value?.length) && (
          <Button kind="quiet" size="small" icon={CheckCheck} onClick={() => markAllRead().catch(toastFailure)}>
            {text.notice.allRead}
          </Button>
        )}
        <IconButton icon={Settings} label={text.notice.settings} onClick={() => go("/settings/notifications")} />
      </header>
      <div class={css.columns}>
        <div class={css.scroller}>
          <div class={css.inside}>
            <Choice
              label={text.notice.kind}
              value={filter}
              options={(Object.keys(filters) as Filter[]).map((value) => ({ value, name: text.notice.kinds[value] }))}
              onChange={setFilter}
            />
            <StaffMessages isHidden={!hasSections} />
            <Reminders isHidden={!hasSections} />
            <List
              of={loaded.value?.filter(filters[filter])}
              isAlone={!hasSections || !(reminders.value?.length || staffMessages.value?.length)}
            />
          </div>
        </div>
        <QuietHours />
      </div>
    </>
  );
}

/** The list of notifications, or why there is none. */
function List({ of: notifications, isAlone }: { of: ShownNotification[] | undefined; isAlone: boolean }) {
  if (failure.value) return <LoadError of={{ subject: "notifications", failure: failure.value, retry: loadNewest }} />;
  if (!notifications) return null;
  if (notifications.length === 0 && complete.value && isAlone)
    return (
      <div class={css.empty}>
        <Nest />
        <h2>{text.notice.emptyTitle}</h2>
        <p>{text.notice.emptyText}</p>
      </div>
    );
  return (
    <>
      {[...byDay(inboxRows(notifications))].map(([date, sameDay]) => (
        <Day key={date} rows={sameDay} />
      ))}
      <LoadMore key={loaded.value?.length} />
    </>
  );
}

function byDay(rows: InboxRow[]): Map<string, InboxRow[]> {
  const days = new Map<string, InboxRow[]>();
  for (const row of rows) {
    const date = new Date(row.notice.createdAt).toDateString();
    const sameDay = days.get(date);
    if (sameDay) sameDay.push(row);
    else days.set(date, [row]);
  }
  return days;
}

function Day({ rows }: { rows: InboxRow[] }) {
  const at = rows[0]?.notice.createdAt ?? "";
  const unread = rows.flatMap(({ all }) => all).filter((notice) => !notice.read && isForUser(notice)).length;
  return (
    <section>
      <h2 class={css.day}>
        {dayName(at)}
        <Badge count={unread} label={text.notice.unread(unread)} />
      </h2>
      <ul class={css.card} {...useKeptFocus<HTMLUListElement>()}>
        {rows.map((row) => (
          <MessageBoundary key={rowKey(row.notice)} resetOn={row.notice}>
            <NoticeRow row={row} />
          </MessageBoundary>
        ))}
      </ul>
    </section>
  );
}

function dayName(at: string): string {
  const date = new Date(at).toDateString();
  if (date === new Date().toDateString()) return text.chat.today;
  if (date === startOfDay(1).toDateString()) return text.chat.yesterday;
  return day(at);
}

/** An invisible end of the list. When it comes close to the window, more notifications load. */
function LoadMore() {
  const end = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!end.current) return;
    const observer = new IntersectionObserver(([entry]) => entry?.isIntersecting && void loadMore(), {
      rootMargin: "400px",
    });
    observer.observe(end.current);
    return () => observer.disconnect();
  }, []);
  return complete.value ? null : <div ref={end} class={css.more} />;
}
