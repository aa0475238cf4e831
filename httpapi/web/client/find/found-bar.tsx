import { ChevronDown, ChevronUp, Search, X } from "lucide";
import { useEffect } from "preact/hooks";
import { IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { narrow, panel } from "../state/panel";
import { text } from "../text";
import * as css from "./found-bar.module.css";
import { showNextResult } from "./go-to";
import { complete, results, shown, typed } from "./query";

/**
 * A bar on phones that leads from one search result to the next. There, the panel with all results closes to show a
 * message.
 */
export function FoundBar() {
  const found = results.value ?? [];
  const index = found.findIndex(({ id }) => id === shown.value);
  useEffect(
    () => () => {
      shown.value = undefined; // the URL no longer names a message: the user went elsewhere
    },
    [],
  );
  if (!narrow.value || index < 0 || panel.value) return null;
  return (
    <section class={css.bar} aria-label={text.find.searchHere}>
      <button
        type="button"
        class={css.query}
        onClick={() => {
          panel.value = { show: "search" };
        }}
      >
        <Icon of={Search} />
        <b>{typed.value || text.find.searchHere}</b>
      </button>
      <span class={css.place}>
        {text.find.place({ position: index + 1, total: `${found.length}${complete.value ? "" : "+"}` })}
      </span>
      <IconButton
        icon={ChevronUp}
        label={text.find.previous}
        disabled={index === 0}
        onClick={() => showNextResult(-1)}
      />
      <IconButton
        icon={ChevronDown}
        label={text.find.next}
        disabled={index === found.length - 1}
        onClick={() => showNextResult(1)}
      />
      <IconButton
        icon={X}
        label={text.common.close}
        onClick={() => {
          shown.value = undefined;
        }}
      />
    </section>
  );
}
