import { text } from ".";

export const overrideText = text.overrides;
