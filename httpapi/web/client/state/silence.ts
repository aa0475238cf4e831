import { muteOf } from "./mute";
import { ownAvailability } from "./presence";

/** Whether the user wants no sounds and no desktop notifications from one of some places, such as a channel and its category. */
export const isSilenced = (...ids: (string | null)[]) => ownAvailability() === "dnd" || ids.some(muteOf);
