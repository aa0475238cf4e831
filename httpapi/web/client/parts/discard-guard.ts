import type { RefObject } from "preact";
import { useState } from "preact/hooks";

type TextInput = HTMLInputElement | HTMLTextAreaElement;

/** Fields whose text is worth a question. A search or a password isn't. */
const written =
  "form :is(textarea, input:is(:not([type]), [type=text], [type=url], [type=email]):not([role=combobox]))";

/** Returns the props with which a dialog or page notices typing, and a function that says whether leaving it would lose something. */
export function useDiscardGuard(root: RefObject<HTMLElement | null>) {
  const [edits] = useState(() => ({ originals: new Map<TextInput, string>(), isSubmitted: false }));
  const props = {
    onBeforeInput({ target }: Event) {
      const field = target as TextInput;
      if (!field.matches(written)) return;
      if (edits.isSubmitted) edits.originals.clear();
      if (!edits.originals.has(field)) edits.originals.set(field, field.value);
      edits.isSubmitted = false;
    },
    onSubmit() {
      edits.isSubmitted = true;
    },
  };
  const wouldLose = () => {
    const has = (selector: string) => !!root.current?.querySelector(selector);
    const isSaved = edits.isSubmitted && !has("[role=alert], [aria-invalid=true]");
    const isEdited = ([field, original]: [TextInput, string]) =>
      field.isConnected && field.value.trim() && field.value !== original;
    return has("[data-unsaved]") || (!isSaved && [...edits.originals].some(isEdited));
  };
  return { props, wouldLose };
}
