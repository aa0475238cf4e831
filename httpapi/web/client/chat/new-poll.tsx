import { Plus, SmilePlus, X } from "lucide";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { AnyEmoji } from "../emoji/image";
import { pickEmoji } from "../emoji/picker";
import { Button, IconButton } from "../parts/button";
import { Dialog, SubmitActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { Form, type Values } from "../parts/form";
import { Icon } from "../parts/icon";
import { useKeptFocus } from "../parts/kept-focus";
import { Rows } from "../parts/rows";
import { SelectField } from "../parts/select";
import { SwitchRow } from "../parts/switch";
import { maxPollAnswer, maxPollAnswers, maxPollQuestion } from "../sdk/limits";
import { newUuid } from "../sdk/uuid";
import { type Conversation, conversationFields } from "../state/conversation";
import { sendOnce } from "../state/send-once";
import { text } from "../text";
import { quantity } from "../text/format";
import { command } from "../wire/connection";
import * as css from "./new-poll.module.css";

/** The form asks for this many answers. Further ones may stay empty. */
const minAnswers = 2;
const durationsInHours = [1, 4, 8, 24, 72, 168, 336, 768];

const durationName = (hours: number) => (hours > 24 ? quantity(hours / 24, "day") : quantity(hours, "hour"));

/** The field of an answer. `name` is its name in the form. */
interface Slot {
  name: string;
  emoji?: string;
}

const newSlot = (): Slot => ({ name: newUuid() });

interface Props {
  where: Conversation;
  /** In a thread, the id of its first message. */
  parentId?: string;
  onClose: () => void;
}

/** The dialog that creates a poll. */
export function NewPoll({ where, parentId, onClose }: Props) {
  const [slots, setSlots] = useState(() => Array.from({ length: minAnswers }, newSlot));
  const [hours, setHours] = useState("24");
  const [multiple, setMultiple] = useState(false);
  const submit = async (values: Values) => {
    const poll = {
      ...conversationFields(where),
      parentMessageId: parentId,
      question: values.question ?? "",
      answers: slots.map(({ name, emoji }) => ({ text: values[name]?.trim() ?? "", emoji })).filter((a) => a.text),
      multiple,
      durationHours: Number(hours),
    };
    await sendOnce(`poll:${where.id}`, poll, (all) => command("poll.create", all));
    onClose();
  };
  return (
    <Dialog title={text.chat.createPoll} onClose={onClose}>
      <Form submit={submit}>
        {({ errors, busy }) => (
          <>
            <TextField
              name="question"
              label={text.poll.question}
              error={errors.question}
              required
              maxLength={maxPollQuestion}
              autocomplete="off"
            />
            <AnswerFields slots={slots} errors={errors} onChange={setSlots} />
            <SelectField
              label={text.poll.duration}
              value={hours}
              options={durationsInHours.map((option) => ({ value: String(option), name: durationName(option) }))}
              onChange={setHours}
            />
            <Rows>
              <SwitchRow label={text.poll.allowMultiple} checked={multiple} onChange={setMultiple} />
            </Rows>
            <p class={css.note}>{text.poll.createNote}</p>
            <SubmitActions label={text.chat.createPoll} disabled={busy} onCancel={onClose} />
          </>
        )}
      </Form>
    </Dialog>
  );
}

interface FieldsProps {
  slots: Slot[];
  errors: Values;
  onChange: (change: (slots: Slot[]) => Slot[]) => void;
}

function AnswerFields({ slots, errors, onChange }: FieldsProps) {
  const list = useKeptFocus<HTMLDivElement>();
  const countBefore = useRef(slots.length);
  useLayoutEffect(() => {
    if (slots.length > countBefore.current) [...(list.ref.current?.querySelectorAll("input") ?? [])].at(-1)?.focus();
    countBefore.current = slots.length;
  }, [slots.length]);
  const toggleEmoji = async (slot: Slot, anchor: Element) => {
    const emoji = slot.emoji ? undefined : await pickEmoji(anchor, { withCustom: true });
    onChange((all) => all.map((other) => (other.name === slot.name ? { ...slot, emoji } : other)));
  };
  return (
    <div class={css.answers} {...list}>
      {slots.map((slot, i) => (
        <div key={slot.name} class={css.answer}>
          <TextField
            name={slot.name}
            label={text.poll.answer(i + 1)}
            error={errors[slot.name]}
            required={i < minAnswers}
            maxLength={maxPollAnswer}
            autocomplete="off"
          />
          <button
            type="button"
            class={css.emoji}
            aria-label={(slot.emoji ? text.poll.removeEmoji : text.poll.addEmoji)(i + 1)}
            title={(slot.emoji ? text.poll.removeEmoji : text.poll.addEmoji)(i + 1)}
            onClick={(event) => toggleEmoji(slot, event.currentTarget)}
          >
            {slot.emoji ? <AnyEmoji emoji={slot.emoji} /> : <Icon of={SmilePlus} />}
          </button>
          {slots.length > minAnswers && (
            <IconButton
              icon={X}
              label={text.poll.removeAnswer(i + 1)}
              onClick={() => onChange((all) => all.filter(({ name }) => name !== slot.name))}
            />
          )}
        </div>
      ))}
      {slots.length < maxPollAnswers && (
        <Button kind="quiet" icon={Plus} onClick={() => onChange((all) => [...all, newSlot()])}>
          {text.poll.addAnswer}
        </Button>
      )}
    </div>
  );
}
