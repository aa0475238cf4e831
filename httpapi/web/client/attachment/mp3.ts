import encoderUrl from "wasm-media-encoders/wasm/mp3";
import { loadCode } from "../parts/code";

export const mp3Type = "audio/mpeg";

export const createMp3Encoder = async () =>
  (await loadCode(() => import("wasm-media-encoders"))).createEncoder(mp3Type, encoderUrl);
