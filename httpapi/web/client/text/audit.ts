import { text } from ".";

export const audit = text.audit;
