import { text } from ".";

export const ssoText = text.ssoText;
