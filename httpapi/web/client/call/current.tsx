import { lazily } from "../parts/lazily";
import { call } from "../state/call";

// The code for ringing imports these, so they are loaded ahead with it.
const Bar = lazily(() => import("./bar").then((part) => part.CallBar));
const Strip = lazily(() => import("./bar").then((part) => part.CallStrip));

export const CallBar = () => (call.value ? <Bar /> : null);
export const CallStrip = () => (call.value ? <Strip /> : null);
