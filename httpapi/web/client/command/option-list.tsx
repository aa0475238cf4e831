import { Check } from "lucide";
import type { ComponentChildren, HTMLAttributes } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { Avatar } from "../parts/avatar";
import { BotTag } from "../parts/bot-tag";
import { Icon } from "../parts/icon";
import type { Keys } from "../state/key";
import type { Entity } from "./entity";
import * as css from "./option-list.module.css";

/** An entry of a list. Its texts come from bots and users, and are never formatted. */
export interface Item {
  key: string;
  name: string;
  picture?: ComponentChildren;
  bot?: boolean;
  /** Beside the name. */
  detail?: string;
  /** Below the name. */
  description?: string;
  /** Neighbors with the same key stand below one heading. */
  group?: { key: string; name: string; picture: ComponentChildren };
}

export const entityItem = ({ id, name, user, icon }: Entity): Item => ({
  key: id,
  name,
  picture: user ? <Avatar user={user} size="tiny" /> : icon && <Icon of={icon} />,
  bot: user?.bot,
  detail: user?.username === name ? undefined : user?.username,
});

/** The id of the element of an item, for `aria-activedescendant`. */
export const itemId = (listId: string, index: number) => (index < 0 ? undefined : `${listId}-${index}`);

/** The keys that move through a list. `active` is -1 if no item is. */
export const arrowKeys = <T,>(items: readonly T[], active: number, activate: (item: T) => void): Keys => {
  const moveTo = (index: number) => () => {
    const item = items.at(index % items.length);
    if (item) activate(item);
  };
  return { ArrowDown: moveTo(active + 1), ArrowUp: moveTo(Math.max(active, 0) - 1) };
};

interface Props<T> extends Pick<HTMLAttributes<HTMLDivElement>, "tabIndex" | "aria-multiselectable"> {
  id: string;
  label: string;
  items: readonly T[];
  /** The index of the item that Enter takes, or -1. */
  active: number;
  /** The keys of the items with a check mark, in a select menu. */
  selected?: readonly string[];
  onPick: (item: T) => void;
}

/** A list box. A click doesn't move the focus, which may be in a text box. */
export function OptionList<T extends Item>({ id, label, items, active, selected, onPick, ...rest }: Props<T>) {
  const activeId = itemId(id, active);
  useLayoutEffect(() => {
    if (activeId) document.getElementById(activeId)?.scrollIntoView({ block: "nearest" });
  }, [activeId, items[active]?.key]);
  const row = (item: T, index: number) => (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the keys are handled where the focus is
    <div
      key={item.key}
      id={itemId(id, index)}
      role="option"
      tabIndex={-1}
      aria-selected={selected ? selected.includes(item.key) : index === active}
      class={index === active ? `${css.item} ${css.active}` : css.item}
      onClick={() => onPick(item)}
    >
      {item.picture && <span class={css.picture}>{item.picture}</span>}
      <span class={css.texts}>
        <span>
          <bdi>{item.name}</bdi> <BotTag of={item} /> {item.detail && <small>{item.detail}</small>}
        </span>{" "}
        {item.description && <small dir="auto">{item.description}</small>}
      </span>
      {selected?.includes(item.key) && <Icon of={Check} class={css.check} />}
    </div>
  );
  const groups = [...new Map(items.flatMap(({ group }) => (group ? [[group.key, group]] : []))).values()];
  return (
    <div
      id={id}
      role="listbox"
      tabIndex={0}
      aria-label={label}
      aria-activedescendant={activeId}
      class={css.list}
      onMouseDown={(event) => event.preventDefault()}
      {...rest}
    >
      {groups.length === 0 && items.map(row)}
      {groups.map(({ key, name, picture }) => (
        <div key={key} role="group" aria-label={name}>
          <div class={css.heading} aria-hidden="true">
            {picture}
            <bdi>{name}</bdi>
          </div>
          {items.map((item, index) => item.group?.key === key && row(item, index))}
        </div>
      ))}
    </div>
  );
}
