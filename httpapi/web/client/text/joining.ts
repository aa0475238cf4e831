import { text } from ".";

export const joining = text.joining;
