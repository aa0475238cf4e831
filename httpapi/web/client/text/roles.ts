import { text } from ".";

export const roleTexts = text.roleTexts;
