import { language } from "./index";

/** The texts about forums and named threads, which load with them. */
export const { forum } = await (language === "de" ? import("./de/forum") : import("./en/forum"));
