import { text } from ".";

export const start = text.start;
