import { text } from ".";

export const soundTexts = text.soundTexts;
