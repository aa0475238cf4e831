import { text } from ".";

export const reportTexts = text.reportTexts;
