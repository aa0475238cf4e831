import { language } from ".";
import { calling as german } from "./de/calling";
import { calling as english } from "./en/calling";

// Both languages, because several modules import this one at the same time when a call starts. Safari runs the second
// of them too early if this module awaits an import.
export const callText = language === "de" ? german : english;
