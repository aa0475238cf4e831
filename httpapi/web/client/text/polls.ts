import { text } from ".";

export const polls = text.polls;
