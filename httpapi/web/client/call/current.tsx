import { effect } from "@preact/signals";
import { loadCode } from "../parts/code";
import { onDemand } from "../parts/on-demand";
import { toastFailure } from "../parts/toast";
import { call, joinFailure } from "../state/call";

const load = () => import("./in-call");

export const CallBar = onDemand(async () => (await load()).CallBar);
export const CallStrip = onDemand(async () => (await load()).CallStrip);
export const InterruptedShareBar = onDemand(async () => (await load()).InterruptedShareBar);
export const SelfView = onDemand(async () => (await load()).SelfView);
export const Stage = onDemand(async () => (await load()).Stage);
export const StageBesideChat = onDemand(async () => (await load()).StageBesideChat);

// The code also explains failures, so it must load even if the call fails before anything shows it.
effect(() => {
  if (call.value || joinFailure.value) loadCode(load).catch(toastFailure);
});
