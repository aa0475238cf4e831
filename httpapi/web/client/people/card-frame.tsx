import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { direction } from "../parts/direction";
import { closeProfile } from "../state/profile";
import * as css from "./card-frame.module.css";

interface Props {
  label: string;
  anchor: Element;
  children: ComponentChildren;
}

/** A card beside the anchor; on phones, at the bottom of the screen. Escape and a click elsewhere close it. */
export function CardFrame({ label, anchor, children }: Props) {
  const card = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = card.current;
    if (!element?.isConnected) return;
    const previousFocus = document.activeElement as HTMLElement | null;
    element.showPopover();
    element.focus();
    const openedAt = anchor.getBoundingClientRect(); // a row of the member list can move or vanish afterward
    const sizeObserver = new ResizeObserver(() => place(element, openedAt));
    sizeObserver.observe(element); // the card grows when its content has loaded
    return () => {
      sizeObserver.disconnect();
      if (previousFocus?.isConnected && element.contains(document.activeElement)) previousFocus.focus();
    };
  }, [anchor]);
  return (
    <div
      ref={card}
      popover="auto"
      role="dialog"
      tabIndex={-1}
      aria-label={label}
      class={css.card}
      onToggle={(event) => event.target === card.current && event.newState === "closed" && closeProfile()}
    >
      {children}
    </div>
  );
}

const margin = 12;

/** Places the card beside the anchor, on the side with enough room, without leaving the window. */
function place(card: HTMLElement, anchor: DOMRect) {
  const { offsetWidth: width, offsetHeight: height } = card;
  const opensRight = direction() > 0 ? anchor.right + margin + width <= innerWidth : anchor.left < margin + width;
  const left = opensRight ? anchor.right + margin : anchor.left - margin - width;
  card.style.setProperty("--left", `${Math.max(margin, Math.min(left, innerWidth - width - margin))}px`);
  card.style.setProperty("--top", `${Math.max(margin, Math.min(anchor.top, innerHeight - height - margin))}px`);
}
