import { AlarmClock, CalendarDays, Check, X } from "lucide";
import { useLayoutEffect, useState } from "preact/hooks";
import { Badge } from "../parts/badge";
import { MessageBoundary } from "../parts/boundary";
import { Button, IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { useKeptFocus } from "../parts/kept-focus";
import { LoadError } from "../parts/load-error";
import { openDialog } from "../parts/open";
import { closeToastAbout, toastFailure } from "../parts/toast";
import type { Reminder } from "../sdk/types";
import { communityOf } from "../state/community";
import { unreadReminders } from "../state/saved";
import { text } from "../text";
import { moment } from "../text/format";
import { command } from "../wire/connection";
import * as inbox from "./inbox.module.css";
import { pathOfReminder } from "./notify-reminder";
import { RemindDialog } from "./remind-dialog";
import * as css from "./saved.module.css";
import { RoundIcon, SavedCells } from "./saved-content";
import { reminders } from "./saved-list";

/** Further reminders that were read wait behind a button, so that they don't push notifications off the screen. */
const shownAtFirst = 3;

const unreadIdsOf = (all: Reminder[]) => all.flatMap(({ id, isRead }) => (isRead ? [] : id));

/** The section of the inbox with the reminders that have fired. */
export function Reminders({ isHidden }: { isHidden: boolean }) {
  const [showsAll, setShowsAll] = useState(false);
  const keptFocus = useKeptFocus<HTMLUListElement>();
  useLayoutEffect(() => {
    closeToastAbout("reminder");
    // The server drops the reminders of a deleted or hidden event silently, so the list corrects the badge.
    const stop = reminders.follow((all) => reminders.isCurrent && unreadReminders.change(() => unreadIdsOf(all)));
    return () => {
      stop(); // or it would load the cleared list again
      reminders.clear();
    };
  }, []);
  const all = reminders.value;
  if (isHidden) return null;
  if (!all?.length) return reminders.failure ? <LoadError of={reminders} /> : null;
  const shown = all.filter(({ isRead }, i) => showsAll || !isRead || i < shownAtFirst);
  const unread = unreadIdsOf(all).length;
  return (
    <section>
      <h2 class={inbox.day}>
        {text.saved.reminders}
        <Badge count={unread} label={text.notice.unread(unread)} />
      </h2>
      <ul class={`${inbox.card} ${css.list}`} {...keptFocus}>
        {shown.map((reminder) => (
          <MessageBoundary key={reminder.id} resetOn={reminder}>
            <ReminderRow reminder={reminder} />
          </MessageBoundary>
        ))}
      </ul>
      {shown.length < all.length && <Button onClick={() => setShowsAll(true)}>{text.saved.showMore}</Button>}
    </section>
  );
}

function ReminderRow({ reminder }: { reminder: Reminder }) {
  const { id, kind, isRead, event, message } = reminder;
  const markRead = () => isRead || command("reminder.read", { id }).catch(toastFailure);
  const dismiss = () => command("reminder.dismiss", { id }).catch(toastFailure);
  const snooze = () => openDialog(RemindDialog, { messageId: id });
  return (
    <li class={isRead ? inbox.notice : inbox.unread}>
      {event ? (
        <>
          <span class={inbox.face}>
            <RoundIcon of={CalendarDays} />
            <i>
              <Icon of={AlarmClock} />
            </i>
          </span>
          <a href={pathOfReminder(reminder)} onClick={markRead}>
            <span class={inbox.what}>
              <span>
                <b>{event.name}</b>
              </span>
            </span>
            <small class={inbox.where}>{communityOf(event.communityId)?.name}</small>
            <span class={inbox.quote}>
              {text.saved.kinds[kind]} · {moment(event.startsAt)}
            </span>
          </a>
        </>
      ) : (
        <SavedCells messageId={id} message={message} icon={AlarmClock} onOpen={markRead} />
      )}
      <span class={css.buttons}>
        {message && <IconButton icon={AlarmClock} label={text.saved.remindAgain} onClick={snooze} />}
        {isRead ? (
          <IconButton icon={X} label={text.notice.dismiss} onClick={dismiss} />
        ) : (
          <IconButton icon={Check} label={text.notice.markRead} onClick={markRead} />
        )}
      </span>
    </li>
  );
}
