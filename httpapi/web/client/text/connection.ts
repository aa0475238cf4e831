import { language } from ".";
import { connection as german } from "./de/connection";
import { connection as english } from "./en/connection";

// Both languages, for the reason given in calling.ts.
export const connectionText = language === "de" ? german : english;
