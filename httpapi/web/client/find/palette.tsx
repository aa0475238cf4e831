import { signal } from "@preact/signals";
import { Search } from "lucide";
import { useEffect, useRef, useState } from "preact/hooks";
import { focusTextBox } from "../composer/focus";
import { Icon } from "../parts/icon";
import { toastFailure } from "../parts/toast";
import { useId } from "../parts/use-id";
import { useDebounced, useLoad } from "../parts/use-load";
import { onKeys } from "../state/key";
import { narrow, panel } from "../state/panel";
import { route } from "../state/route";
import type { Action } from "../state/shortcut";
import type { User } from "../state/user";
import { text } from "../text";
import { read } from "../wire/connection";
import { pendingWork } from "../wire/pending-work";
import { type Hit, hitsFor, type Section, signs } from "./candidate";
import { HitRow } from "./hit-row";
import * as css from "./palette.module.css";
import { searchFor } from "./query";

const sectionNames: Record<Section, () => string> = {
  goTo: () => text.find.goTo,
  people: () => text.find.people,
  actions: () => text.find.actions,
};

const settingActions = signal<() => Action[]>(() => []);

// Not with `loadCode`, which may reload the page: the switcher also works without the settings.
async function loadSettings() {
  settingActions.value = (await import("./setting")).settingActions;
}

/** The quick switcher: the user types a few letters to open a channel, person, community or setting, or to run an action. */
export function Palette({ onClose }: { onClose: () => void }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const input = useRef<HTMLInputElement>(null);
  const [typed, setTyped] = useState("");
  const [chosen, setChosen] = useState(0);
  const id = useId();
  const found = useFoundPeople(typed);
  useEffect(() => {
    dialog.current?.showModal();
    pendingWork.track(loadSettings()).catch(() => undefined);
    return () => dialog.current?.close();
  }, []);

  const hits = hitsFor(typed, found, typed ? settingActions.value() : []);
  const canSearchMessages = typed.trim() && !signs[typed[0] ?? ""] && conversationIsOpen();
  if (canSearchMessages) hits.actions.push(searchHit(typed.trim()));
  const all = [...hits.goTo, ...hits.people, ...hits.actions];
  const activeIndex = Math.min(chosen, all.length - 1);

  const setText = (value: string) => {
    setTyped(value);
    setChosen(0);
    input.current?.focus();
  };
  const run = (hit: Hit | undefined) => {
    if (!hit) return;
    dialog.current?.close(); // returns the focus now. Otherwise this would happen after the action has moved the focus
    onClose();
    Promise.resolve(hit.run()).then(() => hit.target.kind !== "action" && focusTextBox(), toastFailure);
  };
  const move = (step: number) => () => setChosen((activeIndex + step + all.length) % Math.max(1, all.length));
  const handleKey = onKeys({
    ArrowDown: move(1),
    ArrowUp: move(-1),
    Enter: () => run(all[activeIndex]),
    Tab: canSearchMessages ? () => run(all.at(-1)) : undefined,
    "Ctrl+K": onClose,
  });
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the keyboard closes it by Escape
    <dialog
      ref={dialog}
      class={css.palette}
      aria-label={text.find.jump}
      onClose={onClose}
      onClick={(event) => event.target === dialog.current && onClose()}
    >
      <div class={css.field}>
        <Icon of={Search} />
        <input
          dir="auto"
          ref={input}
          value={typed}
          placeholder={narrow.value ? text.find.jump : text.find.placeholder}
          aria-label={text.find.jump}
          role="combobox"
          aria-expanded="true"
          aria-autocomplete="list"
          aria-controls={`${id}-list`}
          aria-activedescendant={all[activeIndex] ? `${id}-${activeIndex}` : undefined}
          autocomplete="off"
          spellcheck={false}
          enterkeyhint="go"
          onInput={(event) => setText(event.currentTarget.value)}
          onKeyDown={handleKey}
        />
        <button type="button" class={css.escape} title={text.common.close} onClick={onClose}>
          <kbd>{text.find.key.Escape}</kbd>
        </button>
      </div>
      <div class={css.list} id={`${id}-list`} role="listbox" aria-label={text.find.jump}>
        {(Object.keys(sectionNames) as Section[]).map(
          (section) =>
            hits[section].length > 0 && (
              <div key={section} role="group" aria-label={sectionNames[section]()}>
                <p aria-hidden="true">{sectionNames[section]()}</p>
                {hits[section].map((hit) => {
                  const place = all.indexOf(hit);
                  return (
                    <HitRow
                      key={hit.key}
                      id={`${id}-${place}`}
                      hit={hit}
                      isActive={place === activeIndex}
                      onClick={() => run(hit)}
                    />
                  );
                })}
              </div>
            ),
        )}
      </div>
      {all.length === 0 && typed && (
        <p class={css.none} role="status">
          {text.find.nothing(typed)}
        </p>
      )}
      <footer class={css.foot}>
        <span class={css.how}>
          <kbd>↑</kbd>
          <kbd>↓</kbd> {text.find.choose}
        </span>
        <SignButton of="#" name={text.find.channels} onClick={setText} />
        <SignButton of="@" name={text.find.people} onClick={setText} />
        <SignButton of=">" name={text.find.actionsSign} onClick={setText} />
      </footer>
    </dialog>
  );
}

/** A button that types a sign, so that only one section is shown. */
const SignButton = ({ of, name, onClick }: { of: string; name: string; onClick: (sign: string) => void }) => (
  <button type="button" onClick={() => onClick(of)}>
    <kbd dir="ltr">{of}</kbd> {name}
  </button>
);

const conversationIsOpen = () => ["group", "community"].includes(route.value.at);

/** The entry that searches messages for the typed text. */
function searchHit(typed: string): Hit {
  const run = () => {
    searchFor(typed);
    panel.value = { show: "search" };
  };
  const name = text.find.searchFor(typed);
  return {
    key: "search",
    name,
    target: { kind: "action", action: { keys: "Tab", name: () => name, run, icon: Search } },
    run,
  };
}

/** Lets the server search for people when the user has stopped typing for a moment. */
function useFoundPeople(typed: string): User[] {
  const sign = typed[0] ?? "";
  const wanted = (signs[sign] ? typed.slice(1) : typed).trim();
  const isNeeded = wanted.length > 1 && (signs[sign] ?? "people") === "people";
  const q = useDebounced(isNeeded ? wanted : "", 120);
  const search = useLoad<User[]>("users", q, async () => (q ? read("user.search", { q, limit: 8 }) : []));
  return (isNeeded && search.value) || [];
}
