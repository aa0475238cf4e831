import { text } from ".";

export const notifying = text.notifying;
