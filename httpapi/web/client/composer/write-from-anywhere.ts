/** Elements that handle keys themselves, or that lie above the conversation. */
const otherInputs = "input, textarea, select, dialog, [popover], [role=slider]";

/**
 * When the user types or pastes while no field has the focus, the text box gets the focus. Returns a function that ends
 * this.
 */
export function writeFromAnywhere() {
  const handleKey = ({ key, target, ctrlKey, metaKey, altKey, defaultPrevented }: KeyboardEvent) => {
    const typesText = ctrlKey || metaKey ? key === "v" : !altKey && key.length === 1 && key !== " ";
    const element = target as Element;
    if (
      !typesText ||
      defaultPrevented ||
      element.closest(otherInputs) ||
      document.querySelector("dialog[open], :popover-open")
    )
      return;
    (
      element.closest("aside")?.querySelector("textarea") ?? document.querySelector<HTMLElement>("main textarea")
    )?.focus();
  };
  addEventListener("keydown", handleKey);
  return () => removeEventListener("keydown", handleKey);
}
