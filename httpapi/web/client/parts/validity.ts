import type { Failure } from "../sdk/failure";
import { text } from "../text";
import { explainRule } from "../text/failure";

type MessagesByField = Record<string, string>;

/**
 * The error messages of all invalid fields, by their names. The browser itself would show only one message at a time.
 */
export function invalidFieldsOf(form: HTMLFormElement): MessagesByField {
  const messages: MessagesByField = {};
  for (const field of form.elements) {
    if (!(field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement)) continue;
    const message = messageFor(field);
    if (field.name && message) messages[field.name] = message;
  }
  return messages;
}

function messageFor(field: HTMLInputElement | HTMLTextAreaElement): string | undefined {
  const length = Array.from(field.value).length;
  if (field.required && !field.value.trim()) return text.form.required;
  if (length > 0 && length < field.minLength) return text.form.tooShort(field.minLength);
  if (field.validity.patternMismatch) return field.title;
  if (field.validity.typeMismatch) return text.form.email;
  if (field.validity.badInput) return field.type === "number" ? text.form.number : text.form.invalid;
  if (field.validity.rangeUnderflow) return text.form.atLeast((field as HTMLInputElement).min);
  if (field.validity.rangeOverflow) return text.form.atMost((field as HTMLInputElement).max);
  return undefined;
}

/** The messages for the fields that the server has refused, by the names of the fields in the request. */
export function refusedFieldsOf({ details }: Failure): MessagesByField {
  const messages: MessagesByField = {};
  for (const broken of details.brokenRules ?? []) messages[broken.field] ??= explainRule(broken);
  return messages;
}
