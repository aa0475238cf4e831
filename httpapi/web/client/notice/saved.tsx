import { AlarmClock, Bookmark, X } from "lucide";
import { useEffect, useLayoutEffect } from "preact/hooks";
import { Nest } from "../parts/bird";
import { MessageBoundary } from "../parts/boundary";
import { Button, IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { useKeptFocus } from "../parts/kept-focus";
import { LoadError } from "../parts/load-error";
import { openDialog } from "../parts/open";
import { focusNewScreen } from "../parts/page-focus";
import { toastFailure } from "../parts/toast";
import { paged } from "../parts/use-pages";
import type { SavedMessage } from "../sdk/types";
import { removeSaved } from "../state/saved";
import { text } from "../text";
import { moment } from "../text/format";
import * as inbox from "./inbox.module.css";
import { RemindDialog } from "./remind-dialog";
import * as css from "./saved.module.css";
import { SavedCells } from "./saved-content";
import { loadSavedPage, savedList } from "./saved-list";

/** The page with the user's saved messages, the last saved first. */
export function Saved() {
  const { rows, more } = paged(savedList, loadSavedPage);
  const keptFocus = useKeptFocus<HTMLUListElement>();
  const isEmpty = rows?.length === 0 && !more;
  useEffect(focusNewScreen, [isEmpty]); // the last row takes the focus with it
  useLayoutEffect(() => () => savedList.clear(), []);
  return (
    <>
      <header class={inbox.head}>
        <h1>
          <Icon of={Bookmark} />
          {text.saved.title}
        </h1>
      </header>
      <div class={inbox.scroller}>
        <div class={inbox.inside}>
          <LoadError of={savedList} />
          {isEmpty && (
            <div class={inbox.empty}>
              <Nest />
              <h2>{text.saved.emptyTitle}</h2>
              <p>{text.saved.emptyText}</p>
            </div>
          )}
          {!!rows?.length && (
            <ul class={`${inbox.card} ${css.list}`} {...keptFocus}>
              {rows.map((saved) => (
                <MessageBoundary key={saved.messageId} resetOn={saved}>
                  <SavedRow {...saved} />
                </MessageBoundary>
              ))}
            </ul>
          )}
          {more && <Button onClick={more}>{text.saved.showMore}</Button>}
        </div>
      </div>
    </>
  );
}

const SavedRow = ({ messageId, message, remindAt }: SavedMessage) => (
  <li class={inbox.unread}>
    <SavedCells messageId={messageId} message={message}>
      {remindAt && (
        <small class={css.due}>
          <Icon of={AlarmClock} />
          {text.saved.reminderAt(moment(remindAt))}
        </small>
      )}
    </SavedCells>
    <span class={css.buttons}>
      {message && (
        <IconButton
          icon={AlarmClock}
          label={remindAt ? text.saved.changeReminder : text.saved.remindMe}
          onClick={() => openDialog(RemindDialog, { messageId, remindAt })}
        />
      )}
      <IconButton icon={X} label={text.saved.remove} onClick={() => removeSaved(messageId).catch(toastFailure)} />
    </span>
  </li>
);
