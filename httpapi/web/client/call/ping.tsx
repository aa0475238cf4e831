import { Wifi, WifiHigh, WifiLow } from "lucide";
import { Icon } from "../parts/icon";
import { call } from "../state/call";
import { text } from "../text";
import { health } from "./health";
import * as css from "./ping.module.css";

const icons = { good: Wifi, fair: WifiHigh, poor: WifiLow };

/** The quality and the ping of the user's connection to the call. */
export function Ping() {
  if (!health.value || call.value?.state !== "connected") return null;
  const { grade, pingMs } = health.value;
  const label = text.call.ping[grade](pingMs);
  return (
    <span class={css.ping} data-grade={grade} role="img" aria-label={label} title={label}>
      <Icon of={icons[grade]} />
      {text.call.milliseconds(pingMs)}
    </span>
  );
}
