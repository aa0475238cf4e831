import { text } from ".";

export const autoMod = text.autoMod;
