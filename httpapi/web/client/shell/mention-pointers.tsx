import type { IconNode } from "lucide";
import { ArrowDown, ArrowUp } from "lucide";
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Icon } from "../parts/icon";
import { text } from "../text";
import * as css from "./mention-pointers.module.css";

/** Wraps a scrolling list, and points to its rows with the attribute data-mentions while they are out of sight. */
export function MentionPointers({ compact, children }: { compact?: boolean; children: ComponentChildren }) {
  const frame = useRef<HTMLDivElement>(null);
  const [above, setAbove] = useState<Element>();
  const [below, setBelow] = useState<Element>();
  useEffect(() => {
    const scroller = frame.current?.firstElementChild;
    if (!scroller) return;
    const update = () => {
      const { top, bottom } = scroller.getBoundingClientRect();
      const rows = [...scroller.querySelectorAll("[data-mentions]")];
      const badgeOf = (row: Element) => row.getBoundingClientRect().top + 24;
      setAbove(rows.findLast((row) => badgeOf(row) < top));
      setBelow(rows.find((row) => badgeOf(row) > bottom));
    };
    const [changes, size] = [new MutationObserver(update), new ResizeObserver(update)];
    changes.observe(scroller, { subtree: true, childList: true, attributeFilter: ["data-mentions"] });
    size.observe(scroller);
    scroller.addEventListener("scroll", update);
    return () => {
      changes.disconnect();
      size.disconnect();
    };
  }, []);
  const pointer = (row: Element | undefined, side: string, icon: IconNode) => {
    const show = () => {
      row?.scrollIntoView({ block: "center" });
      ((row?.querySelector("a, button") ?? row) as HTMLElement).focus();
    };
    return (
      row && (
        <button type="button" class={side} aria-label={text.notice.newMentions} onClick={show}>
          <Icon of={icon} />
          {compact ? "@" : text.notice.newMentions}
        </button>
      )
    );
  };
  return (
    <div ref={frame} class={css.frame}>
      {children}
      {pointer(above, css.above, ArrowUp)}
      {pointer(below, css.below, ArrowDown)}
    </div>
  );
}
