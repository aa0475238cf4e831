import type { ComponentChildren, InputHTMLAttributes, TextareaHTMLAttributes } from "preact";
import { asciiDigits } from "../text/digits";
import * as css from "./field.module.css";
import { useId } from "./use-id";

interface CommonProps {
  label: string;
  hint?: string;
  /** What is wrong with the value. */
  error?: string;
  name: string;
  value?: string;
  /** The first value of a field that is read only when its form is submitted. */
  defaultValue?: string;
  required?: boolean;
  minLength?: number;
  maxLength?: number;
  placeholder?: string;
  /** The id of a datalist. */
  list?: string;
  autofocus?: boolean;
  disabled?: boolean;
  readOnly?: boolean;
  onKeyDown?: (event: KeyboardEvent) => void;
  onInput?: (event: InputEvent & { currentTarget: HTMLInputElement & HTMLTextAreaElement }) => void;
}

interface TextProps extends CommonProps {
  type?: "text" | "password" | "email" | "search" | "number" | "date" | "datetime-local";
  role?: "combobox";
  autocomplete?: string;
  inputMode?: "text" | "numeric" | "email";
  autocapitalize?: string;
  spellcheck?: boolean;
  /** A regular expression for the value. `title` is the error message if the value does not match. */
  pattern?: string;
  title?: string;
  min?: number;
  max?: number;
  step?: number | "any";
  /** A unit or a button at the end of the input. */
  end?: ComponentChildren;
}

/** An input with a label above, and a hint or an error message below. */
export function TextField({ label, hint, error, end, ...input }: TextProps) {
  const id = useId();
  const element = (
    <input
      dir="auto"
      class={css.input}
      onBeforeInput={input.type === "number" ? insertAsciiDigits : undefined}
      id={id}
      {...noteAttributes(id, error, hint)}
      {...(input as InputHTMLAttributes<HTMLInputElement>)}
    />
  );
  return (
    <Field label={label} hint={hint} error={error} id={id}>
      {end ? (
        <span class={css.withEnd}>
          {element}
          <span class={css.end}>{end}</span>
        </span>
      ) : (
        element
      )}
    </Field>
  );
}

/** Browsers drop the digits of other languages than their own from a number field. */
function insertAsciiDigits(event: InputEvent) {
  const typed = event.data ?? "";
  if (!event.cancelable || asciiDigits(typed) === typed) return;
  event.preventDefault();
  document.execCommand("insertText", false, asciiDigits(typed)); // a number field has no setRangeText
}

interface AreaProps extends CommonProps {
  rows?: number;
}

/** A text field for several lines, with a label above, and a hint or an error message below. */
export function TextArea({ label, hint, error, ...input }: AreaProps) {
  const id = useId();
  return (
    <Field label={label} hint={hint} error={error} id={id}>
      <textarea
        class={css.area}
        id={id}
        {...noteAttributes(id, error, hint)}
        {...(input as TextareaHTMLAttributes<HTMLTextAreaElement>)}
      />
    </Field>
  );
}

/** The attributes that connect an input with the hint or error message below it. */
const noteAttributes = (id: string, error?: string, hint?: string) => ({
  "aria-invalid": !!error,
  "aria-describedby": error || hint ? `${id}-note` : undefined,
});

interface FieldProps {
  label: string;
  hint?: string;
  error?: string;
  /** The id of the input in `children`. */
  id: string;
  children: ComponentChildren;
}

/** A label above an input, and a hint or an error message below it. */
export function Field({ label, hint, error, id, children }: FieldProps) {
  return (
    <div class={css.field}>
      <label for={id}>{label}</label>
      {children}
      {(error || hint) && (
        <small id={`${id}-note`} class={error ? css.error : css.hint}>
          {error || hint}
        </small>
      )}
    </div>
  );
}
