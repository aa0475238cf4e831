import { text } from ".";

export const callModeration = text.callModeration;
