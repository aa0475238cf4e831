import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import type { CommandInputProps } from "../composer/composer";
import { isBuiltInCommand } from "../composer/shorthand";
import { Button } from "../parts/button";
import { LoadError } from "../parts/load-error";
import { toast } from "../parts/toast";
import { useId } from "../parts/use-id";
import { maxAttachments } from "../sdk/limits";
import type { CommandOption } from "../sdk/types";
import { plainText } from "../state/draft";
import { onKeys } from "../state/key";
import { addFiles, fileOf, forgetFile, uploadsOf } from "../state/upload";
import { text as words } from "../text";
import { explain, explainRule } from "../text/failure";
import { CommandBar, marksOf } from "./bar";
import { labelOf, slashCommandsOf } from "./catalog";
import { findEntities } from "./entity";
import * as css from "./input.module.css";
import { commandFields, type Edit, type Offer, type Suggestion, setValue, type Typing, useOffer } from "./offer";
import { arrowKeys, itemId, OptionList } from "./option-list";
import { looksLikeCommand, missingOptions, parseCommand, placeOfCursor, type TypedCommand, typedOption } from "./parse";
import { refusal, runCommand } from "./run";
import { commandsIn } from "./usable";
import { assignFiles, type Mistake, readValues } from "./value";

/** Helps with a draft that begins with a slash, and sends it: as a command if it names one, or else as a message. */
export function CommandInput(props: CommandInputProps) {
  const { where, parentId, draft, editor, assistant } = props;
  const draftId = parentId ?? where.id;
  const usable = commandsIn(where);
  const all = useMemo(() => slashCommandsOf(usable.value ?? []), [usable.value]);
  const text = plainText(draft);
  const { cursor = text.length, hasFocus } = useCursor(props);
  const typed = parseCommand(draft, all);
  const typing: Typing = { where, parentId, all, text, cursor, typed, place: placeOfCursor(typed, text, cursor) };
  const offered = useOffer(typing);
  const [closedAt, setClosedAt] = useState<string>();
  const offer = hasFocus && closedAt !== text ? offered : undefined;
  const items = offer?.items ?? [];
  const [moved, setMoved] = useState<{ text: string; key: string }>();
  const movedTo = moved?.text === text ? items.findIndex(({ key }) => key === moved.key) : -1;
  const active = movedTo < 0 && offer?.isEager && items.length > 0 ? 0 : movedTo;
  const fileInput = useRef<HTMLInputElement>(null);
  const id = useId();

  const apply = ({ from, to, before = "", span, after = "" }: Edit) =>
    editor.current?.put(from, to, before + (span?.text ?? "") + after, span, before.length);
  const pick = ({ edit }: Suggestion) => (edit ? apply(edit) : fileInput.current?.click());
  const moveCursor = (index: number) => {
    setClosedAt(undefined);
    editor.current?.box?.focus();
    editor.current?.box?.setSelectionRange(index, index);
  };
  /** Moves the cursor to an option, and adds the option if the text lacks it. */
  const goTo = (option: CommandOption, within = typed) => {
    const present = typedOption(within, option);
    if (present) moveCursor(present.to);
    else apply({ from: text.trimEnd().length, to: text.length, after: ` ${labelOf(option)}:` });
  };
  const [mistake, setMistake] = useMistake(draftId, text, typed);
  const isUploading = useSubmit(props, typed, (found, within) => {
    setMistake(found, within);
    const option = within.slash?.options.find(({ name }) => name === found.option);
    if (option) goTo(option, within);
    else moveCursor(within.stray?.to ?? (within.slash ? text.length : within.nameEnd));
  });
  const attach = (file: File) => {
    const { value } = typing.place;
    if (addFiles(draftId, [file]) > 0) toast(words.message.tooMany(maxAttachments), "error");
    else if (value) apply(setValue(typing, value, file.name, file.name));
  };

  const [first] = items;
  const [nextOption] = missingOptions(typed);
  const current = items[active];
  const goesOn = closedAt !== text && cursor === text.length && typing.place.value?.text && nextOption;
  const onKeyDown = onKeys({
    ...(first && arrowKeys(items, active, ({ key }) => setMoved({ text, key }))),
    Enter: current && (() => pick(current)),
    Tab: first ? () => pick(current ?? first) : !!goesOn && (() => goTo(goesOn)),
    Escape: !!(first || offer?.note || goesOn) && (() => setClosedAt(text)),
  });
  useLayoutEffect(() => {
    const attributes = {
      "aria-controls": first && id,
      "aria-activedescendant": itemId(id, active),
      "aria-describedby": `${id}-note`,
      "aria-invalid": !!mistake,
    };
    // Without commands to offer, the text may be a message with mentions.
    const isMessage = typed.candidates.length === 0 && !first;
    assistant.value = isMessage ? undefined : { attributes, onKeyDown, marks: marksOf(text, typed, mistake) };
  });
  useLayoutEffect(
    () => () => {
      assistant.value = undefined;
    },
    [],
  );

  const emptyNote = text === "/" && !usable.failure && (usable.value ? words.command.noCommands : words.common.loading);
  const note = offer?.note ?? (offer && !first && emptyNote);
  return (
    <div class={css.input}>
      {offer && (first || note) && <Popup id={id} offer={offer} active={active} note={note || ""} onPick={pick} />}
      {!usable.value && usable.failure && (
        <div class={css.failure}>
          <LoadError of={usable} />
          <Button size="small" onClick={props.sendAsText}>
            {words.command.sendAsText}
          </Button>
        </div>
      )}
      <CommandBar
        noteId={`${id}-note`}
        typed={typed}
        current={typing.place.value?.option}
        mistake={mistake}
        status={isUploading ? words.command.waitingForUpload : undefined}
        onOption={goTo}
      />
      <input
        ref={fileInput}
        type="file"
        hidden
        aria-label={words.command.uploadFile}
        onChange={({ currentTarget }) => {
          const file = currentTarget.files?.[0];
          if (file) attach(file);
          currentTarget.value = "";
        }}
      />
    </div>
  );
}

/** The cursor and the focus of the text box. The component renders again when they change. */
function useCursor({ editor }: CommandInputProps) {
  const [, rerender] = useState({});
  useLayoutEffect(() => {
    const stop = new AbortController();
    const update = () => rerender({});
    // Chrome reports no selectionchange after deleting, and older versions report it only on the document.
    document.addEventListener("selectionchange", update, stop);
    for (const type of ["focus", "blur", "keyup"]) editor.current?.box?.addEventListener(type, update, stop);
    update(); // the text box may have been rendered after this component
    return () => stop.abort();
  }, []);
  const box = editor.current?.box;
  return { cursor: box?.selectionEnd, hasFocus: box === document.activeElement };
}

/** A mistake is shown until the user changes the text that it is about. */
function useMistake(draftId: string, text: string, typed: TypedCommand) {
  const [kept, keep] = useState<Mistake & { about: string }>();
  const textOf = ({ option }: Mistake, { options, slash }: TypedCommand) =>
    option ? `${slash?.key} ${options.find((one) => one.option.name === option)?.text ?? ""}` : `${slash?.key} ${text}`;
  const set = (mistake: Mistake, within: TypedCommand) => keep({ ...mistake, about: textOf(mistake, within) });
  useLayoutEffect(
    () => () => {
      if (refusal.peek()?.text === text) refusal.value = undefined;
    },
    [text],
  );
  const refused = refusal.value;
  if (refused?.draftId === draftId && refused.text === text) {
    const isOption = ({ field }: { field: string }) => typed.slash?.options.some(({ name }) => name === field);
    const rule = refused.failure.details.brokenRules?.find(isOption);
    const mistake = rule ? { option: rule.field, message: explainRule(rule) } : { message: explain(refused.failure) };
    return [mistake, set] as [Mistake, typeof set];
  }
  return [kept && kept.about === textOf(kept, typed) ? kept : undefined, set] as const;
}

/** Sends the draft when the user has asked for that. Returns whether it waits for an upload. */
function useSubmit(
  { where, parentId, draft, editor, isSubmitted, onRefused, sendAsText }: CommandInputProps,
  known: TypedCommand,
  showMistake: (mistake: Mistake, within: TypedCommand) => void,
): boolean {
  const files = uploadsOf(parentId ?? where.id);
  const isUploading = [...assignFiles(known, files).values()].some(({ state }) => /next|sending|waiting/.test(state));
  useLayoutEffect(() => {
    if (!isSubmitted || isUploading) return;
    let isWanted = true; // until the user types on
    const submit = async () => {
      // Text is public, so it is sent only after a current list has shown that it is no command.
      const list = known.slash ? undefined : await commandsIn(where).settled();
      if (!isWanted) return;
      if (!known.slash && !list) return onRefused();
      const typed = list ? parseCommand(draft, slashCommandsOf(list)) : known;
      if (typed.candidates.length === 0) {
        // The list lacks the commands that the user may not use, and their options aren't meant for everyone.
        if (isBuiltInCommand(draft) || !looksLikeCommand(plainText(draft))) return sendAsText();
        onRefused();
        return showMistake({ message: words.command.unavailable }, typed);
      }
      const options = await readValues(typed, files, (option, name) => findEntities(where, option, name)).catch(
        (failure): Mistake => ({ message: explain(failure) }),
      );
      if (!isWanted) return;
      refusal.value = undefined;
      if (!Array.isArray(options)) {
        onRefused();
        return showMistake(options, typed);
      }
      if (!typed.slash) return;
      const used = [...assignFiles(typed, files).values()];
      const request = { ...commandFields(typed.slash, parentId), options };
      const { botId } = typed.slash.command;
      const contents = used.flatMap(({ id }) => fileOf(id) ?? []);
      for (const { id } of used) forgetFile(id);
      editor.current?.clear();
      runCommand({ where, botId, label: `/${typed.slash.label}`, request, draft, files: contents });
    };
    void submit();
    return () => {
      isWanted = false;
    };
  }, [isSubmitted, isUploading]);
  return isSubmitted && isUploading;
}

interface PopupProps {
  id: string;
  offer: Offer;
  active: number;
  note: string;
  onPick: (item: Suggestion) => void;
}

/** The list above the composer. */
function Popup({ id, offer: { label, items }, active, note, onPick }: PopupProps) {
  const popup = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const room = popup.current?.parentElement?.getBoundingClientRect().top ?? 0; // a phone's keyboard leaves little
    popup.current?.style.setProperty("--room", `${room}px`);
  });
  return (
    <div ref={popup} class={css.popup}>
      {items.length > 0 && (
        <OptionList id={id} label={label} items={items} active={active} tabIndex={-1} onPick={onPick} />
      )}
      <p role="status">{note}</p>
    </div>
  );
}
