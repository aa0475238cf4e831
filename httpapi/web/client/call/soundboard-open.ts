import { openDialog } from "../manage/open";
import { call, lacksInCall } from "../state/call";

/** Sounds belong to a community, so calls in DMs have none. */
export const hasSoundboard = () => !!call.value?.community && !lacksInCall("READ_SOUNDBOARD_SOUND");

export const openSoundboard = () =>
  openDialog(() => import("./soundboard"), { communityId: call.value?.community ?? "" });
