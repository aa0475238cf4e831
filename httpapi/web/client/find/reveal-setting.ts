import { focusLandmark } from "../parts/page-focus";
import { reveal } from "../parts/reveal";

/** How long the code and data of a page may take to load, and how long the setting is highlighted, in ms. */
const maxWaitMs = 10_000;
const highlightMs = 2000;

/** Scrolls to the setting with this label once it appears inside `selector`, focuses it and highlights it. */
export function revealSetting(selector: string, label: string) {
  const attempt = () => {
    const place = document.querySelector(selector);
    const labels = [...(place?.querySelectorAll<HTMLElement>("label, b, h2, button, summary") ?? [])];
    const found = labels.find(({ textContent }) => textContent?.trim() === label);
    if (!found) return;
    changes.disconnect();
    reveal(found);
    const control =
      (found as HTMLLabelElement).control ??
      place?.querySelector<HTMLElement>(`:is(select, input)[aria-label="${CSS.escape(label)}"]`);
    if (found.matches("button, summary")) found.focus({ preventScroll: true });
    else if (control?.matches(":enabled") && control.checkVisibility()) control.focus({ preventScroll: true });
    else focusLandmark(found);
    const color = getComputedStyle(found).getPropertyValue("--accent-soft");
    const highlight = { backgroundColor: color, boxShadow: `0 0 0 6px ${color}` };
    found.animate([highlight, { ...highlight, offset: 0.7 }, {}], highlightMs);
  };
  const changes = new MutationObserver(attempt);
  changes.observe(document.body, { subtree: true, childList: true, attributeFilter: ["open"] });
  setTimeout(() => changes.disconnect(), maxWaitMs);
  attempt();
}
