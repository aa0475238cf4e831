import { text } from "../text";
import { isLocalLink } from "./local-link";
import * as css from "./local-link-warning.module.css";

/** Warns of a link that the user wants to share, and that no one else can open. */
export const LocalLinkWarning = ({ link }: { link: string }) =>
  isLocalLink(link) && (
    <p class={css.warning} role="note">
      {text.form.localLink}
    </p>
  );
