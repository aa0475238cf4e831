import { text } from ".";

export const searching = text.searching;
