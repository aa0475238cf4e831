import { Check } from "lucide";
import { Icon } from "../parts/icon";
import type { CommandOption } from "../sdk/types";
import { text } from "../text";
import { descriptionOf, labelOf } from "./catalog";
import * as css from "./input.module.css";
import { BotAvatar } from "./offer";
import { type Range, type TypedCommand, typedOption } from "./parse";
import { botName } from "./usable";
import { type Mistake, rangeOf } from "./value";

interface Props {
  /** The id of the line that describes the text box. */
  noteId: string;
  typed: TypedCommand;
  /** The option with the cursor. */
  current?: CommandOption;
  mistake?: Mistake;
  status?: string;
  onOption: (option: CommandOption) => void;
}

/** Shows the command in the text box with its options, and says what the current one takes or what is wrong. */
export function CommandBar({ noteId, typed, current, mistake, status, onOption }: Props) {
  const { slash } = typed;
  const wrong = slash?.options.find(({ name }) => name === mistake?.option);
  const about = mistake ? wrong : status ? undefined : current;
  const range = current && rangeOf(current);
  const hint = current ? descriptionOf(current) + (range ? ` (${range})` : "") : slash?.description;
  return (
    <div class={slash || mistake ? css.bar : undefined}>
      {slash && (
        <div class={css.head} role="group" aria-label={`/${slash.label}, ${botName(slash.command.botId)}`}>
          <BotAvatar id={slash.command.botId} />
          <b dir="auto">/{slash.label}</b>
          {slash.options.map((option) => (
            <button
              key={option.name}
              type="button"
              class={option === wrong ? css.wrong : option.required ? css.required : css.optional}
              aria-label={option.required ? undefined : text.command.optionalField(labelOf(option))}
              aria-current={option === current}
              title={descriptionOf(option)}
              onMouseDown={(event) => event.preventDefault()}
              onClick={() => onOption(option)}
            >
              {typedOption(typed, option)?.text && option !== wrong && <Icon of={Check} />}
              {labelOf(option)}
            </button>
          ))}
        </div>
      )}
      <p id={noteId} class={mistake ? css.mistake : css.hint} role={mistake ? "alert" : "status"} dir="auto">
        {about && <b>{labelOf(about)}: </b>}
        {mistake?.message ?? status ?? hint}
      </p>
    </div>
  );
}

/** The text for the mirror of the text box, which highlights the names of the command and its options, and a mistake. */
export function marksOf(text: string, { slash, nameEnd, options, stray }: TypedCommand, mistake: Mistake | undefined) {
  const ranges: (Range & { isWrong?: boolean })[] = slash ? [{ from: 0, to: nameEnd }] : [];
  if (stray && mistake) ranges.push({ ...stray, isWrong: true });
  for (const { option, start, from, to } of options)
    ranges.push(option.name === mistake?.option ? { from: start, to, isWrong: true } : { from: start, to: from });
  return [
    ...ranges
      .filter(({ from, to }) => from < to)
      .flatMap(({ from, to, isWrong }, i, all) => [
        <span key={`before ${i}`} data-text={text.slice(all[i - 1]?.to ?? 0, from)} />,
        <mark key={i} class={isWrong ? css.wrongText : undefined} data-text={text.slice(from, to)} />,
      ]),
    <span key="rest" data-text={text.slice(ranges.findLast(({ from, to }) => from < to)?.to ?? 0)} />,
  ];
}
