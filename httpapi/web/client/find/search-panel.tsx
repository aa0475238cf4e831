import { ArrowLeft, Search, X } from "lucide";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { focusTextBox } from "../composer/focus";
import { Avatar } from "../parts/avatar";
import { Nest } from "../parts/bird";
import { MessageBoundary } from "../parts/boundary";
import { Button, IconButton } from "../parts/button";
import { channelIcon } from "../parts/channel-icon";
import { Icon } from "../parts/icon";
import { useId } from "../parts/use-id";
import { maxSearchQuery } from "../sdk/limits";
import type { Conversation } from "../state/conversation";
import { onKeys } from "../state/key";
import { wordsOf } from "../state/match";
import { narrow, panel } from "../state/panel";
import { text } from "../text";
import { explain } from "../text/failure";
import { moment } from "../text/format";
import { pendingWork } from "../wire/pending-work";
import type { RefusedFilter } from "./conditions";
import { FilterChips } from "./filter-chips";
import { useFilterSuggestions } from "./filter-suggestions";
import {
  busy,
  complete,
  failure,
  filters,
  hasFilters,
  loadMore,
  refusedFilter,
  results,
  search,
  searchedBackTo,
  searchFor,
  searchIn,
  searchOlder,
  typed,
  words,
} from "./query";
import { ResultRow } from "./result-row";
import * as css from "./search.module.css";

/** The search starts when the user has not typed for this time, in ms. */
const typingPause = 200;
/** When the user scrolls this close to the end of the list, in pixels, more results load. */
const loadDistance = 400;

/** The panel with the search field, the filters and the results. */
export function SearchPanel({ where, communityId }: { where: Conversation; communityId?: string }) {
  const input = useRef<HTMLInputElement>(null);
  const list = useRef<HTMLUListElement>(null);
  const markedWords = wordsOf(words.value);
  useEffect(() => searchIn({ where, communityId }), [where.id, communityId]);
  useEffect(
    () => pendingWork.after(typed.value === "" ? 0 : typingPause, search),
    [typed.value, filters.value, communityId ?? where.id],
  );
  // Before the first paint, so that no key goes to the message box, or is selected and then overwritten.
  useLayoutEffect(() => {
    input.current?.focus();
    input.current?.select();
  }, []);

  const close = () => {
    panel.value = undefined;
    focusTextBox();
  };
  const move = (step: number) => () => {
    const links = [...(list.current?.querySelectorAll("a") ?? [])];
    const next = links.indexOf(document.activeElement as HTMLAnchorElement) + step;
    if (next < 0) input.current?.focus();
    else links[next]?.focus();
  };
  const handleKey = onKeys({ Escape: close, ArrowDown: move(1), ArrowUp: move(-1) });
  const id = useId();
  const suggestions = useFilterSuggestions(typed.value, { where, communityId });
  const [steps, setSteps] = useState(0);
  const active = suggestions.at(steps % suggestions.length);
  const setTyped = (value: string) => {
    typed.value = value;
    setSteps(0);
    input.current?.focus();
  };
  const suggestionKeys =
    active &&
    onKeys({
      ArrowDown: () => setSteps(steps + 1),
      ArrowUp: () => setSteps(steps - 1),
      Enter: () => setTyped(active.completed),
      Tab: () => setTyped(active.completed),
    });
  const handleScroll = (event: Event) => {
    const { scrollTop, scrollHeight, clientHeight } = event.currentTarget as Element;
    if (scrollHeight - scrollTop - clientHeight < loadDistance) void loadMore();
  };
  return (
    <aside class={css.panel} aria-label={text.find.searchHere} onKeyDown={handleKey}>
      <search class={css.top}>
        {narrow.value && <IconButton icon={ArrowLeft} label={text.common.back} onClick={close} />}
        <div class={css.field}>
          <Icon of={Search} />
          <input
            dir="auto"
            ref={input}
            value={typed.value}
            placeholder={text.find.searchHere}
            aria-label={text.find.searchHere}
            enterkeyhint="search"
            autocomplete="off"
            maxLength={maxSearchQuery}
            aria-autocomplete="list"
            aria-controls={active && id}
            aria-activedescendant={active && `${id}-${suggestions.indexOf(active)}`}
            onInput={(event) => setTyped(event.currentTarget.value)}
            onKeyDown={suggestionKeys}
          />
          <IconButton
            icon={X}
            label={typed.value ? text.find.clear : text.common.close}
            onClick={() => {
              if (!typed.value) return close();
              typed.value = "";
              input.current?.focus();
            }}
          />
        </div>
        {active && (
          <div id={id} class={css.people} role="listbox" aria-label={text.find.suggestions}>
            {suggestions.map((one, i) => (
              <button
                key={one.completed}
                id={`${id}-${i}`}
                type="button"
                role="option"
                tabIndex={-1}
                aria-selected={one === active}
                onClick={() => setTyped(one.completed)}
              >
                {one.user ? (
                  <Avatar user={one.user} size="tiny" />
                ) : (
                  one.channel && <Icon of={channelIcon(one.channel)} />
                )}
                <b>{one.name}</b>
                {one.user?.username !== one.name && <small>{one.user?.username}</small>}
              </button>
            ))}
          </div>
        )}
        <FilterChips communityId={communityId} />
      </search>
      {!(active && refusedFilter.value) && <SearchStatus />}
      <ul ref={list} class={css.list} onScroll={handleScroll} aria-busy={busy.value}>
        {results.value?.map((result) => (
          <MessageBoundary key={result.id}>
            <ResultRow result={result} words={markedWords} />
          </MessageBoundary>
        ))}
      </ul>
      {searchedBackTo.value && (
        <div class={css.older}>
          <p role="status">{text.find.searchedBackTo(moment(searchedBackTo.value))}</p>
          <Button onClick={searchOlder}>{busy.value ? text.find.busy : text.find.searchOlder}</Button>
        </div>
      )}
    </aside>
  );
}

/** The number of results, or why there are none. */
function SearchStatus() {
  const found = results.value;
  const refused = refusedFilter.value;
  if (failure.value)
    return (
      <div class={css.none} role="alert">
        <p>{explain(failure.value)}</p>
        <Button onClick={searchedBackTo.value ? searchOlder : search}>{text.common.retry}</Button>
      </div>
    );
  if (refused)
    return (
      <p class={css.hint} role="status">
        {explainRefusal(refused)}
      </p>
    );
  if (!found) return busy.value ? null : <p class={css.hint}>{text.find.searchHint}</p>;
  if (found.length > 0)
    return (
      <p class={css.sum} role="status">
        {complete.value ? text.find.found(found.length) : text.find.foundAtLeast(found.length)}
      </p>
    );
  if (searchedBackTo.value) return <p class={css.sum}>{text.find.noneYet}</p>;
  if (busy.value) return null;
  return (
    <div class={css.none} role="status">
      <Nest />
      <h2>{words.value ? text.find.noneTitle(words.value) : text.find.none}</h2>
      <p>{hasFilters.value ? text.find.noneFiltered : text.find.noneText}</p>
      {hasFilters.value && words.value && (
        <Button onClick={() => searchFor(words.value)}>{text.find.withoutFilters}</Button>
      )}
    </div>
  );
}

function explainRefusal({ reason, filter, value }: RefusedFilter) {
  if (reason !== "unknown") return text.find[reason](`${filter}:${value}`);
  if (filter === "from" || filter === "mentions") return text.find.unknown.from(value);
  if (filter === "in") return text.find.unknown.in(value);
  return filter === "has" || filter === "pinned" ? text.find.unknown[filter] : text.find.unknown.date(`${filter}:`);
}
