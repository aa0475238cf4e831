import { language } from ".";

/** The texts of the pages for visitors, which load with them. */
export const { start } = await (language === "de" ? import("./de/start") : import("./en/start"));
