import { computed } from "@preact/signals";
import { ScreenShareOff, X } from "lucide";
import { Button, IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { toastFailure } from "../parts/toast";
import * as css from "../settings/bar.module.css";
import { call, lacksInCall, ownCaller } from "../state/call";
import { text } from "../text";
import { toggleScreen } from "./join";
import { resumeReplay, wantsReplay } from "./replay";
import { callSignal } from "./resume";

/** "interrupted": a reload or a dropped call has ended the screen share. Browsers start a new one only after a click. */
const share = callSignal<"off" | "on" | "interrupted">("share", "off");

/** Undefined while the call isn't connected. */
const isSharing = computed(() => (call.value?.state === "connected" ? !!ownCaller()?.screen : undefined));
let wasSharing: boolean | undefined;

function forgetShare() {
  share.value = "off";
  wantsReplay.value = false;
}

function followShare() {
  if (isSharing.value === wasSharing) return;
  if (isSharing.value) {
    share.value = "on";
    void resumeReplay();
  } else if (isSharing.value === false) {
    if (wasSharing) forgetShare();
    else if (share.value === "on") share.value = "interrupted";
  }
  wasSharing = isSharing.value;
}

// The library may remove the screen just before it reports the disconnect.
isSharing.subscribe(() => setTimeout(followShare));

export const InterruptedShareBar = () =>
  share.value === "interrupted" && (
    <div class={css.bar}>
      <Icon of={ScreenShareOff} />
      <p role="alert">{wantsReplay.value ? text.call.shareAndReplayInterrupted : text.call.shareInterrupted}</p>
      <Button size="small" disabled={lacksInCall("SCREEN_SHARE")} onClick={() => toggleScreen().catch(toastFailure)}>
        {text.call.shareAgain}
      </Button>
      <IconButton icon={X} label={text.common.close} onClick={forgetShare} />
    </div>
  );
