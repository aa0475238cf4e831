import { text } from ".";

export const moderating = text.moderating;
