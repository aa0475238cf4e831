import { language } from ".";
import { devices as german } from "./de/devices";
import { devices as english } from "./en/devices";

// Both languages, for the same reason as in calling.ts.
export const deviceText = language === "de" ? german : english;
