import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Failure, isCanceled } from "../sdk/failure";
import { explain } from "../text/failure";
import * as css from "./form.module.css";
import { invalidFieldsOf, refusedFieldsOf } from "./validity";

export type Values = Record<string, string>;

interface State {
  /** The error messages by the names of the fields. `form` has a message about the whole form. */
  errors: Values;
  values: Values;
  /** Whether the form is being submitted. */
  busy: boolean;
}

interface Props {
  /** Called with the values when all fields are valid. If it fails, the form shows the error. */
  submit: (values: Values) => Promise<unknown>;
  /**
   * Returns the error messages of a refused request, by the names of the fields. If it returns none, a broken rule is
   * shown at the field of the same name, and anything else below the form.
   */
  explainFields?: (reason: Failure) => Values;
  children: (state: State) => ComponentChildren;
}

/** A form that shows all error messages in the user's language, below their fields. */
export function Form({ submit, explainFields, children }: Props) {
  const form = useRef<HTMLFormElement>(null);
  const [errors, setErrors] = useState<Values>({});
  const [values, setValues] = useState<Values>({});
  const [busy, setBusy] = useState(false);

  useEffect(() => {
    if (Object.keys(errors).length > 0) form.current?.querySelector<HTMLElement>("[aria-invalid=true]")?.focus();
    if (errors.form) form.current?.lastElementChild?.scrollIntoView({ block: "nearest" });
  }, [errors]);

  const handleSubmit = async (event: SubmitEvent) => {
    event.preventDefault();
    const element = event.currentTarget as HTMLFormElement;
    const invalidFields = invalidFieldsOf(element);
    setErrors(invalidFields);
    if (busy || Object.keys(invalidFields).length > 0) return;
    setBusy(true);
    try {
      await submit(valuesOf(element));
    } catch (reason) {
      if (isCanceled(reason)) return;
      const fieldErrors = reason instanceof Failure ? errorsAtFields(reason, element, explainFields) : {};
      setErrors(Object.keys(fieldErrors).length > 0 ? fieldErrors : { form: explain(reason) });
    } finally {
      setBusy(false);
    }
  };
  const handleInput = ({ currentTarget }: { currentTarget: HTMLFormElement }) => {
    // Switches and lists update their state in the next event, `change`. Rendering before that would undo the user's
    // choice.
    setTimeout(() => setValues(valuesOf(currentTarget)));
  };
  return (
    <form ref={form} class={css.form} noValidate onSubmit={handleSubmit} onInput={handleInput}>
      {children({ errors, values, busy })}
      {errors.form && (
        <p class={css.error} role="alert">
          {errors.form}
        </p>
      )}
    </form>
  );
}

function errorsAtFields(failure: Failure, form: HTMLFormElement, explainFields: Props["explainFields"]) {
  const own = explainFields?.(failure) ?? {};
  if (Object.keys(own).length > 0) return own;
  return Object.fromEntries(Object.entries(refusedFieldsOf(failure)).filter(([name]) => form.elements.namedItem(name)));
}

const valuesOf = (form: HTMLFormElement) => Object.fromEntries(new FormData(form)) as Values;

/** The buttons at the end of a form that is part of a page. */
export const FormActions = ({ children }: { children: ComponentChildren }) => <p class={css.actions}>{children}</p>;
