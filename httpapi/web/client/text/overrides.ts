import { language } from ".";

// These texts load when the first component imports this module.
export const { overrides: overrideText } = await (language === "de"
  ? import("./de/overrides")
  : import("./en/overrides"));
