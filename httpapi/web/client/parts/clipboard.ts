import { text } from "../text";
import { clipboard } from "../wire/secure";
import { isLocalLink } from "./local-link";
import { toast } from "./toast";

/** Copies text, and returns whether that worked. If not, it shows an error. Call it right after a click or key press. */
export async function copyText(value: string): Promise<boolean> {
  const copied = clipboard
    ? await clipboard.writeText(value).then(
        () => true,
        () => false,
      )
    : copyBySelection(value);
  if (!copied) toast(text.chat.notCopied, "error");
  return copied;
}

/** Copies text and confirms it with a toast. */
export async function copyAndConfirm(value: string) {
  if (await copyText(value)) toast(isLocalLink(value) ? text.form.copiedLocalLink : text.common.copied);
}

/** The only way to copy over plain HTTP. */
function copyBySelection(value: string): boolean {
  const focused = document.activeElement as HTMLElement | null;
  // Nothing outside of a modal dialog can be selected.
  const area = (focused?.closest("dialog") ?? document.body).appendChild(document.createElement("textarea"));
  area.className = "hidden";
  area.readOnly = true; // keeps a phone's keyboard closed
  area.value = value;
  area.focus({ preventScroll: true });
  area.setSelectionRange(0, value.length);
  const copied = document.execCommand("copy");
  area.remove();
  focused?.focus({ preventScroll: true });
  return copied;
}
