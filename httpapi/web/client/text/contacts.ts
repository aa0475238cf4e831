import { text } from ".";

export const contacts = text.contacts;
