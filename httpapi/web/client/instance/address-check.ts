import { computed, signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { MediaAddressCheck } from "../sdk/types";
import { checkMediaAddress } from "../state/media-address";
import { recall, remember } from "../wire/memory";

const checkInterval = 60_000;
const storageKey = "ignoredAddressWarning";

const latest = signal<MediaAddressCheck | undefined>(undefined);
const warningId = computed(() => `${latest.value?.warning} ${latest.value?.host}`);
const ignoredId = signal(recall(storageKey));

/** The server can't recognize every proxy or VPN that makes its address right. */
export function ignoreAddressWarning() {
  ignoredId.value = warningId.value;
  remember(storageKey, warningId.value);
}

async function update() {
  latest.value = await checkMediaAddress().catch(() => latest.value); // the connection bar reports an outage
}

/** Keeps the check of the media address current. It's undefined if the owner ignores its warning. */
export function useAddressCheck() {
  useEffect(() => {
    void update();
    const timer = setInterval(() => document.hidden || update(), checkInterval);
    return () => clearInterval(timer);
  }, []);
  return warningId.value === ignoredId.value ? undefined : latest.value;
}
