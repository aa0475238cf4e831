import { ownCaller } from "../state/call";
import { text } from "../text";
import * as css from "./self-view.module.css";
import { LiveVideo } from "./video";

/** Shows the user's live camera wherever the call itself is out of sight. It leads back to the call. */
export function SelfView() {
  const camera = ownCaller()?.camera;
  return (
    camera && (
      <a class={css.self} href="/call" aria-label={text.call.selfView} title={text.call.selfView}>
        <LiveVideo of={camera} />
      </a>
    )
  );
}
