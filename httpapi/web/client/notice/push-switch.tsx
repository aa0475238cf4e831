import { useEffect } from "preact/hooks";
import { SwitchRow } from "../parts/switch";
import { toastFailure } from "../parts/toast";
import { text } from "../text";
import { disablePush, enablePush, pushState, updatePushState } from "./device";

/** The switch for push notifications in this browser. */
export function PushSwitch() {
  useEffect(() => void updatePushState().catch(toastFailure), []);
  const state = pushState.value;
  return (
    <SwitchRow
      label={text.notice.device}
      hint={state === "unknown" ? undefined : text.notice.deviceHint[state]}
      checked={state === "on"}
      disabled={!["on", "off", "refused"].includes(state)}
      onChange={(isOn) => (isOn ? enablePush() : disablePush()).catch(toastFailure)}
    />
  );
}
