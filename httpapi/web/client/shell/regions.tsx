import { useEffect } from "preact/hooks";
import { listEntry } from "../chat/list-entry";
import { textBoxFor } from "../composer/focus";
import { focusLandmark, focusMain, focusNewScreen, tabStops } from "../parts/page-focus";
import { onPageKeys } from "../state/key";
import { isChatCovered } from "../state/panel";
import { route } from "../state/route";
import { text } from "../text";
import * as css from "./app.module.css";

// The header of a conversation is a region of its own, because bars come before it in the HTML.
const regionSelector =
  "nav, main, main > header:has(~ * :is([data-region], [data-messages])), aside, [data-region], [data-messages], [data-composer]";

const coveringPanel = () => (isChatCovered() ? document.querySelector<HTMLElement>("main aside") : null);

const ownStops = (region: HTMLElement) =>
  tabStops(region).filter((control) => control.closest(regionSelector) === region);

/** Whether all controls of a region belong to regions inside it. */
const isOnlyFrame = (region: HTMLElement) => !!region.querySelector(regionSelector) && ownStops(region).length === 0;

/** The parts of the page between which F6 moves. A toast's Undo comes last, so it follows the text box. */
function regions(): HTMLElement[] {
  const cover = coveringPanel();
  const rankOf = (region: HTMLElement) => Number(region.dataset.region === "last");
  const all = [...document.querySelectorAll<HTMLElement>(regionSelector)].sort((a, b) => rankOf(a) - rankOf(b));
  return all.filter(
    (region) =>
      region.checkVisibility() && !isOnlyFrame(region) && (!cover || cover.contains(region) || region.matches("nav")),
  );
}

function enter(region: HTMLElement) {
  if (region.matches("[data-messages]")) {
    listEntry.by = "keys";
    return region.focus();
  }
  const stops = ownStops(region);
  const preferred = region.localName === "form" ? "textarea" : "nav :is([aria-current=page], [aria-current=true])";
  const stop = stops.findLast((control) => control.matches(preferred)) ?? stops[0];
  if (stop) stop.focus();
  else focusLandmark(region);
}

function enterNext(step: 1 | -1) {
  const all = regions();
  const current = all.findLastIndex((region) => region.contains(document.activeElement));
  const next = all.at(Math.max(-1, current + step) % all.length);
  if (next) enter(next);
}

function skip() {
  const cover = coveringPanel();
  const textBox = cover ? cover.querySelector("textarea") : textBoxFor();
  if (textBox) textBox.focus();
  else if (cover) enter(cover);
  else focusMain();
}

/** The keyboard's ways across the page: the skip link, F6, and the focus on a screen that has opened. */
export function RegionKeys() {
  useEffect(() => onPageKeys({ F6: () => enterNext(1), "Shift+F6": () => enterNext(-1) }), []);
  useEffect(focusNewScreen, [route.value]);
  return (
    <button type="button" class={css.skip} onClick={skip}>
      {text.chat.skip}
    </button>
  );
}
