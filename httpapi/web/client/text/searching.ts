import { language } from ".";

/** The texts of the search panel, which load with it. */
export const { searching } = await (language === "de" ? import("./de/searching") : import("./en/searching"));
