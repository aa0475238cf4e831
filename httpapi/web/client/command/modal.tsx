import { useState } from "preact/hooks";
import { BotText } from "../markdown/bot-text";
import { Dialog, SubmitActions } from "../parts/dialog";
import { Field, TextArea, TextField } from "../parts/field";
import { Form } from "../parts/form";
import { useId } from "../parts/use-id";
import { refusedFieldsOf } from "../parts/validity";
import { Failure } from "../sdk/failure";
import { maxInputText } from "../sdk/limits";
import type { Component, Modal, ModalField } from "../sdk/types";
import { type Conversation, conversationFields } from "../state/conversation";
import { text } from "../text";
import { command } from "../wire/connection";
import { interact } from "./interaction";
import * as css from "./modal.module.css";
import { SelectMenu } from "./select-menu";
import { countOf, defaultsOf } from "./selection";
import { botName } from "./usable";

interface Props {
  where: Conversation;
  /** The interaction that the bot has answered with the modal. */
  interactionId: string;
  botId: string;
  modal: Modal;
  onClose: () => void;
}

/** The values of each field, by its index. */
type Entries = readonly (readonly string[])[];

/** What the user has last entered without success. It returns if a bot shows the same modal again. */
let unsent: { modal: string; entries: Entries } | undefined;

const isText = ({ type }: Component) => type === "TEXT_INPUT";
const startValues = ({ component: c }: ModalField) => (c ? (isText(c) ? [c.value ?? ""] : defaultsOf(c)) : []);
const nameOfField = (index: number) => `field${index}`;

/** A form of a bot. It stays open until the bot has answered. */
export function BotModal({ where, interactionId, botId, modal, onClose }: Props) {
  const definitions = modal.fields ?? [];
  const identity = JSON.stringify([botId, modal]);
  const [entries, setEntries] = useState(unsent?.modal === identity ? unsent.entries : definitions.map(startValues));
  const change = (index: number) => (values: string[]) => {
    unsent = { modal: identity, entries: entries.with(index, values) };
    setEntries(unsent.entries);
  };
  const submit = () =>
    new Promise((resolve, reject) => {
      if (Object.keys(emptySelects()).length > 0)
        return reject(new Failure("incomplete", 0, "A selection is missing."));
      const fields = definitions.flatMap(({ component }, i) =>
        component ? { customId: component.customId ?? "", values: [...(entries[i] ?? [])] } : [],
      );
      const request = { ...conversationFields(where), interactionId, fields };
      interact(
        (more) => command("modal.submit", { ...request, ...more }),
        ({ answer, failure }) => {
          if (!answer) return reject(failure ?? new Failure("no_answer", 0, "The bot didn't answer."));
          if (unsent?.modal === identity) unsent = undefined;
          resolve(onClose());
        },
      );
    });
  /** The messages that a function returns for the components, by the names of their fields. */
  const byField = (messageFor: (component: Component, index: number) => string | false | undefined) =>
    Object.fromEntries(
      definitions.flatMap(({ component }, i) => {
        const message = component && messageFor(component, i);
        return message ? [[nameOfField(i), message]] : [];
      }),
    );
  const emptySelects = () =>
    byField((c, i) => !isText(c) && !c.optional && (entries[i]?.length ?? 0) < countOf(c).least && text.form.required);
  const explainFields = (failure: Failure) => {
    if (failure.code === "incomplete") return emptySelects();
    if (failure.code === "no_answer") return { form: text.command.noAnswer(botName(botId)) };
    const refused = new Map(Object.entries(refusedFieldsOf(failure)));
    return byField(({ customId = "" }) => refused.get(customId));
  };
  return (
    <Dialog title={modal.title ?? ""} onClose={onClose}>
      <Form submit={submit} explainFields={explainFields}>
        {({ errors, busy }) => (
          <>
            <p class={css.note}>{text.command.goesTo(botName(botId))}</p>
            {definitions.map((field, i) => (
              <Entry
                key={i}
                where={where}
                field={field}
                name={nameOfField(i)}
                values={entries[i] ?? []}
                error={errors[nameOfField(i)]}
                onChange={change(i)}
              />
            ))}
            <SubmitActions label={busy ? text.command.waiting : text.command.submit} onCancel={onClose} />
          </>
        )}
      </Form>
    </Dialog>
  );
}

interface EntryProps {
  where: Conversation;
  field: ModalField;
  name: string;
  values: readonly string[];
  error?: string;
  onChange: (values: string[]) => void;
}

function Entry({ where, field, name, values, error, onChange }: EntryProps) {
  const id = useId();
  const { component, description: hint } = field;
  if (!component) return <BotText source={field.text ?? ""} />;
  const label = component.optional ? text.command.optionalField(field.label ?? "") : (field.label ?? "");
  if (!isText(component)) {
    const attributes = {
      label,
      id,
      "aria-invalid": !!error,
      "aria-describedby": error || hint ? `${id}-note` : undefined,
    };
    return (
      <Field id={id} label={label} hint={hint} error={error}>
        <SelectMenu where={where} select={component} values={values} onChange={onChange} field={attributes} />
      </Field>
    );
  }
  const { placeholder, minLength, maxLength = maxInputText, optional, style } = component;
  const input = { label, hint, error, name, placeholder, minLength, maxLength, required: !optional, value: values[0] };
  const onInput = ({ currentTarget }: { currentTarget: { value: string } }) => onChange([currentTarget.value]);
  if (style !== "PARAGRAPH") return <TextField {...input} autocomplete="off" onInput={onInput} />;
  return <TextArea {...input} rows={4} onInput={onInput} />;
}
