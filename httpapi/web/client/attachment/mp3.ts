/*! The file mp3-*.wasm is an unchanged copy from wasm-media-encoders 0.7.0 (MIT license), whose source is at
 * https://github.com/arseneyr/wasm-media-encoders. It contains LAME (https://lame.sourceforge.io), which is under the
 * GNU Library General Public License, version 2 or later: https://www.gnu.org/licenses/old-licenses/lgpl-2.0.html */
import { createEncoder } from "wasm-media-encoders";
import encoderUrl from "wasm-media-encoders/wasm/mp3";

export const mp3Type = "audio/mpeg";

export const createMp3Encoder = () => createEncoder(mp3Type, encoderUrl);
