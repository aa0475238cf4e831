import gateUrl from "../call/gate.worklet.js";
import { canShareScreen, isInCall } from "../state/call";
import { pendingWork } from "../wire/pending-work";
import { addWorklet } from "../wire/secure";

/** For a user who joins muted. */
const cacheGate = async () => addWorklet(new OfflineAudioContext(1, 1, 48000), gateUrl);

const loadCallCode = () =>
  Promise.allSettled([
    import("../account/account"),
    import("../call/clips"),
    import("../call/probe"),
    import("../call/suppressor"),
    canShareScreen && import("../call/cut"),
    cacheGate(),
  ]);

/** Loads the controls and settings of a call when it starts. After an upgrade, the server no longer has their code. */
export const preloadForCalls = () => isInCall.subscribe((is) => is && void pendingWork.track(loadCallCode()));
