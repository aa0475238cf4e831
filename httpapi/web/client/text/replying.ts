import { language } from ".";

/** The texts of inline replies and forwards, which load with the first of them. */
export const { replying } = await (language === "de" ? import("./de/replying") : import("./en/replying"));
