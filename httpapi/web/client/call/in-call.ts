// What the client shows only during a call, or after one has failed. current.tsx loads it on demand.
import "./failure";

export { CallBar, CallStrip } from "./bar";
export { Stage, StageBesideChat } from "./stage";

import "./awake";

export { SelfView } from "./self-view";
export { InterruptedShareBar } from "./share-recovery";
