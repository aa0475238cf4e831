import { text } from ".";

export const texts = text.settings;
