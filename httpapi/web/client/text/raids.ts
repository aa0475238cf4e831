import { text } from ".";

export const raids = text.raids;
