import { language } from ".";

/** The texts for moderating messages and users. They load with the first page or dialog that imports this module. */
export const { moderating } = await (language === "de" ? import("./de/moderating") : import("./en/moderating"));
