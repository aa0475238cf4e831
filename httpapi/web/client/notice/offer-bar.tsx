import { text } from "../text";
import { BellRing, X } from "lucide";
import { Button, IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { toast, toastFailure } from "../parts/toast";
import * as css from "../settings/bar.module.css";
import { askPermission, enablePush } from "./device";
import { endOffer } from "./offer";
import { changePreference } from "./preference";

async function turnOn() {
  endOffer();
  if (!(await askPermission())) return toast(text.notice.notAllowed);
  await changePreference({ desktopEnabled: true });
  await enablePush();
  toast(text.notice.turnedOn);
}

/** Offers to turn on notifications. Browsers ask for their permission only after a click. */
export const OfferBar = () => (
  <div class={css.bar}>
    <Icon of={BellRing} />
    <p role="status">{text.notice.offer}</p>
    <Button size="small" kind="primary" onClick={() => turnOn().catch(toastFailure)}>
      {text.notice.turnOn}
    </Button>
    <IconButton icon={X} label={text.login.notNow} onClick={endOffer} />
  </div>
);
