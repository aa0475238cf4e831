import { text } from ".";

export const forum = text.forum;
