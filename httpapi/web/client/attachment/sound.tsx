import { lazily } from "../parts/lazily";
import { isMemo } from "./file-type";
import type { Props } from "./player";
import * as css from "./sound.module.css";

const Player = lazily(() => import("./player").then((part) => part.Player));

/** An audio file. It has the height of its player while the code of the player loads. */
export const Sound = (props: Props) => (
  <div class={isMemo(props) ? css.memo : css.named}>
    <Player {...props} />
  </div>
);
