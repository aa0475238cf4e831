import { text } from ".";

export const emojiTexts = text.emojiTexts;
