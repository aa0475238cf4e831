import { language } from ".";

/** The texts about raid protection. They load with the first page or notice that imports them. */
export const { raids } = await (language === "de" ? import("./de/raids") : import("./en/raids"));
