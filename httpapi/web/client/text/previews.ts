import { text } from ".";

export const previews = text.previews;
