import { text } from "../text";
import * as css from "./page.module.css";

/** A link to a page of the manual, such as "moderators/create-role". */
export const HelpLink = ({ to }: { to: string }) => (
  <a class={css.help} href={`/help/${to}`} target="_blank" rel="noopener">
    {text.common.learnMore}
  </a>
);
