import { text } from ".";

export const layout = text.layout;
