import { text } from "../text";
import * as css from "./bot-tag.module.css";

/** The mark beside the name of a bot. For a person it is empty. */
export const BotTag = ({ of }: { of: { bot?: boolean } | undefined }) =>
  of?.bot ? <span class={css.tag}>{text.message.bot}</span> : null;
