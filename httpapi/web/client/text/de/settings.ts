import type { texts as english } from "../en/settings";
import { account } from "./account";
import { console } from "./console";
import { imports } from "./import";
import { instance } from "./instance";
import { privacy } from "./privacy";

export const texts: typeof english = { account, console, imports, instance, privacy };
