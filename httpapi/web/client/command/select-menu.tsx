import { ChevronDown } from "lucide";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { AnyEmoji } from "../emoji/image";
import { Button } from "../parts/button";
import { Icon } from "../parts/icon";
import { place } from "../parts/menu";
import * as menuCss from "../parts/menu.module.css";
import { useId } from "../parts/use-id";
import type { Component } from "../sdk/types";
import type { Conversation } from "../state/conversation";
import { onKeys } from "../state/key";
import { userOf } from "../state/user";
import { text } from "../text";
import { hasWords } from "./catalog";
import { listedEntities, useEntities, userEntity } from "./entity";
import { arrowKeys, entityItem, type Item, itemId, OptionList } from "./option-list";
import * as css from "./select-menu.module.css";
import { countOf, toggled } from "./selection";

interface Props {
  where: Conversation;
  select: Component;
  values: readonly string[];
  onChange: (values: string[]) => void;
  isPending?: boolean;
  /** In a form: the label, and the attributes that connect the button with it and with a note. */
  field?: { label: string; id: string; "aria-invalid": boolean; "aria-describedby"?: string };
}

const optionItems = ({ options = [] }: Component): Item[] =>
  options.map(({ value, label, description, emoji }) => ({
    key: value,
    name: label,
    description,
    picture: emoji && <AnyEmoji emoji={emoji} />,
  }));

/** The item for a selected value, which a search may not have found. */
function itemFor(where: Conversation, select: Component, value: string): Item {
  const known = [...optionItems(select), ...listedEntities(where, select).map(entityItem)];
  const listed = known.find(({ key }) => key === value);
  if (listed) return listed;
  if (select.type === "CHANNEL_SELECT") return { key: value, name: text.chat.unknownChannel };
  if (select.type === "ROLE_SELECT") return { key: value, name: text.chat.unknownRole };
  const user = select.type === "STRING_SELECT" ? undefined : userOf(value);
  return user ? entityItem(userEntity(where, user)) : { key: value, name: text.chat.unknownUser };
}

/** A select menu of a bot, for its own options or for users, roles or channels. */
export function SelectMenu({ where, select, values, onChange, isPending, field }: Props) {
  const [anchor, setAnchor] = useState<HTMLElement>();
  const wasOpen = useRef(false);
  const placeholder = select.placeholder || text.command.select;
  const { label = placeholder, ...attributes } = field ?? {};
  const selected = values.map((value) => itemFor(where, select, value));
  const isBlocked = select.disabled || isPending;
  return (
    <>
      <button
        type="button"
        class={css.select}
        aria-label={[...new Set([label, selected.map(({ name }) => name).join(", ") || placeholder])].join(": ")}
        aria-haspopup="dialog"
        aria-expanded={!!anchor}
        aria-disabled={isBlocked}
        aria-busy={isPending}
        {...attributes}
        onPointerDown={() => {
          wasOpen.current = !!anchor; // the browser closes the list before the click
        }}
        onClick={({ currentTarget, detail }) => {
          if (!isBlocked && !(detail > 0 && wasOpen.current)) setAnchor(currentTarget);
        }}
      >
        <span class={selected.length > 0 ? css.values : css.placeholder}>
          {selected.length === 0 && placeholder}
          {selected.map(({ key, name, picture }) => (
            <span key={key}>
              {picture}
              <bdi>{name}</bdi>
            </span>
          ))}
        </span>
        <Icon of={ChevronDown} />
      </button>
      {anchor && (
        <Choices
          where={where}
          select={select}
          values={values}
          onChange={onChange}
          label={label}
          anchor={anchor}
          onClose={() => setAnchor(undefined)}
        />
      )}
    </>
  );
}

interface ChoicesProps extends Pick<Props, "where" | "select" | "values" | "onChange"> {
  label: string;
  anchor: HTMLElement;
  onClose: () => void;
}

/** A menu with more options than this has a search field. */
const maxWithoutSearch = 10;

/** The open list. With several values, nothing changes until the user chooses "Done". */
function Choices({ where, select, values, onChange, label, anchor, onClose }: ChoicesProps) {
  const popover = useRef<HTMLDivElement>(null);
  const id = useId();
  const [query, setQuery] = useState("");
  const [selected, setSelected] = useState([...values]);
  const [activeKey, setActiveKey] = useState(values[0]);
  const found = [
    ...optionItems(select).filter(({ name, description = "" }) => hasWords(`${name} ${description}`, query)),
    ...useEntities(where, select.options ? undefined : select, query).map(entityItem),
  ];
  const unlisted = query
    ? []
    : [...new Set([...values, ...selected])].filter((v) => !found.some(({ key }) => key === v));
  const items = [...unlisted.map((value) => itemFor(where, select, value)), ...found];
  const active = Math.max(
    items.findIndex(({ key }) => key === activeKey),
    items.length > 0 ? 0 : -1,
  );
  const { least, most } = countOf(select);

  useLayoutEffect(() => {
    const element = popover.current;
    if (!element) return;
    element.style.setProperty("--width", `${anchor.offsetWidth}px`);
    element.showPopover();
    const observer = new ResizeObserver(() => place(element, anchor.getBoundingClientRect()));
    observer.observe(element);
    // On touch screens, the keyboard would cover the list.
    const first = matchMedia("(pointer: coarse)").matches ? "[role=listbox]" : "input, [role=listbox]";
    element.querySelector<HTMLElement>(first)?.focus({ preventScroll: true });
    return () => observer.disconnect();
  }, []);
  const close = () => {
    anchor.focus({ preventScroll: true });
    onClose();
  };
  const finish = (next: string[]) => {
    close();
    onChange(next);
  };
  const pick = ({ key }: Item) => {
    const next = toggled(select, selected, key);
    setActiveKey(key);
    if (most > 1) setSelected(next);
    else finish(next);
  };
  const pickActive = ({ target }: KeyboardEvent) => {
    if (target instanceof HTMLButtonElement) return false;
    return items[active] ? pick(items[active]) : undefined;
  };
  const keys = onKeys({
    ...arrowKeys(items, active, ({ key }) => setActiveKey(key)),
    Enter: pickActive,
    Space: (event) => !(event.target instanceof HTMLInputElement) && pickActive(event),
    Escape: close,
  });
  return (
    <div
      ref={popover}
      popover="auto"
      role="dialog"
      aria-label={label}
      class={`${menuCss.menu} ${css.choices}`}
      onToggle={({ newState }) => newState === "closed" && onClose()}
      onKeyDown={keys}
      onFocusOut={({ currentTarget, relatedTarget: next }) =>
        next instanceof Node && next !== anchor && !currentTarget.contains(next) && onClose()
      }
      onClick={({ target, currentTarget, clientY }) =>
        target === currentTarget && clientY < currentTarget.getBoundingClientRect().top && close()
      }
    >
      <b class={menuCss.title} aria-hidden="true" dir="auto">
        {label}
      </b>
      {(select.options?.length ?? Number.POSITIVE_INFINITY) > maxWithoutSearch && (
        <input
          dir="auto"
          role="combobox"
          class={css.search}
          placeholder={text.command.search}
          aria-label={text.command.search}
          aria-expanded="true"
          aria-controls={id}
          aria-activedescendant={itemId(id, active)}
          autocomplete="off"
          value={query}
          onInput={({ currentTarget }) => {
            setQuery(currentTarget.value);
            setActiveKey(undefined);
          }}
        />
      )}
      <OptionList
        id={id}
        label={label}
        items={items}
        active={active}
        selected={selected}
        aria-multiselectable={most > 1}
        onPick={pick}
      />
      <p class={css.note} role="status">
        {items.length === 0 && text.command.noResults}
      </p>
      {most > 1 && (
        <div class={css.foot}>
          <span role="status">{`${describeLimits(least, most)} · ${selected.length}/${most}`}</span>
          <Button kind="primary" size="small" disabled={selected.length < least} onClick={() => finish(selected)}>
            {text.command.done}
          </Button>
        </div>
      )}
    </div>
  );
}

function describeLimits(least: number, most: number) {
  if (least === most) return text.command.selectExactly(most);
  return least <= 1 ? text.command.selectUpTo(most) : text.command.selectBetween({ min: least, count: most });
}
