import { language } from ".";
import { callModeration as german } from "./de/call-moderation";
import { callModeration as english } from "./en/call-moderation";

// Both languages, for the reason given in calling.ts.
export const callModeration = language === "de" ? german : english;
