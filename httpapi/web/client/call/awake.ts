import { computed, effect } from "@preact/signals";
import { call } from "../state/call";
import { wakeLock } from "../wire/secure";

// A phone that locks its screen ends the camera, and often the call.

const isInCall = computed(() => !!call.value);

effect(() => {
  if (!isInCall.value) return;
  let lock: Promise<{ release(): unknown } | undefined> | undefined;
  // The browser releases the lock whenever the page is hidden, and refuses it then and on a low battery.
  const request = () => {
    lock = wakeLock?.request("screen").catch(() => undefined);
  };
  request();
  document.addEventListener("visibilitychange", request);
  return () => {
    document.removeEventListener("visibilitychange", request);
    void lock?.then((held) => held?.release());
  };
});
