import {
  ArrowLeft,
  ArrowRight,
  ChevronLeft,
  ChevronRight,
  Forward,
  type IconNode,
  LogIn,
  LogOut,
  Reply,
  Send,
  Undo2,
} from "lucide";
import * as css from "./icon.module.css";

/** These point along the reading direction, so a right-to-left interface mirrors them. */
const directional = [ArrowLeft, ArrowRight, ChevronLeft, ChevronRight, Forward, LogIn, LogOut, Reply, Send, Undo2];

/** A Lucide icon. Screen readers skip it, because the element around it has a label. */
export function Icon({ of, class: name = "" }: { of: IconNode; class?: string }) {
  const mirror = directional.includes(of) ? css.directional : "";
  return (
    <svg class={`${css.icon} ${mirror} ${name}`} viewBox="0 0 24 24" aria-hidden="true">
      {of.map(([Tag, attributes]) => {
        const Shape = Tag as "path";
        return <Shape key={JSON.stringify(attributes)} {...(attributes as object)} />;
      })}
    </svg>
  );
}
