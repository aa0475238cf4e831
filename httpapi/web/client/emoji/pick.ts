import { loadCode } from "../parts/code";
import { toastFailure } from "../parts/toast";

/**
 * Lets the user choose an emoji beside an element. Returns undefined if he closes the picker. `withCustom` offers the
 * custom emoji of the open community too, which are returned as reactions name them.
 */
export async function pickEmoji(anchor: Element, { withCustom = false } = {}): Promise<string | undefined> {
  const picker = await loadCode(() => import("./picker")).catch(toastFailure);
  return picker ? picker.openPicker(anchor, withCustom) : undefined;
}
