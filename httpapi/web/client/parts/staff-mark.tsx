import { ShieldCheck } from "lucide";
import type { Staff } from "../state/staff";
import { Icon } from "./icon";
import * as css from "./staff-mark.module.css";

// A name is text of one color in a box of its own, so it can't draw a filled mark beside that box.

interface Props {
  of: Staff | undefined;
  /**
   * In a button or link, screen readers would join the mark to the name, which a name could imitate. Give that element
   * the description instead.
   */
  isInControl?: boolean;
}

/** The mark beside the name of a staff member. Put it in a flex box, outside the element with the name. */
export const StaffMark = ({ of, isInControl }: Props) =>
  of ? (
    <span class={css.mark} role="img" aria-label={of.description} aria-hidden={isInControl} title={of.description}>
      <Icon of={ShieldCheck} />
    </span>
  ) : null;
