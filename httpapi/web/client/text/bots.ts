import { text } from ".";

export const bots = text.bots;
