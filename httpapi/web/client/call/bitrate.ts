import { signal } from "@preact/signals";

/** The operator's limit for each camera and screen share in bit/s, as of the last time that the user joined a call. */
export const maxVideoBitrate = signal<number | undefined>(undefined);

export const capped = <Encoding extends { maxBitrate: number }>(encoding: Encoding): Encoding => ({
  ...encoding,
  maxBitrate: Math.min(encoding.maxBitrate, maxVideoBitrate.value ?? Infinity),
});
