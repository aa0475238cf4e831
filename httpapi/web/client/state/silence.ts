import { muteOf } from "./mute";
import { ownAvailability } from "./presence";

/** Whether the user wants no sounds and no desktop notifications from a community or group. */
export const isSilenced = (id: string | null) => ownAvailability() === "dnd" || !!muteOf(id ?? "");
