import { lazily } from "../parts/lazily";
import { hasBots } from "../state/bot-answer";
import type { CommandItemsProps } from "./menu";

const Items = lazily(() => import("./menu").then((part) => part.CommandItems));

/** The commands of bots in a menu. Without bots, it loads nothing. */
export const CommandItems = (props: CommandItemsProps) => (hasBots(props.where) ? <Items {...props} /> : null);
