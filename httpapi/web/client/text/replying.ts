import { text } from ".";

export const replying = text.replying;
