import { BellRing, X } from "lucide";
import { Button, IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { toast, toastFailure } from "../parts/toast";
import * as css from "../settings/bar.module.css";
import { notifying } from "../text/notifying";
import { start } from "../text/start";
import { askPermission, enablePush } from "./device";
import { endOffer } from "./offer";
import { changePreference } from "./preference";

async function turnOn() {
  endOffer();
  if (!(await askPermission())) return toast(notifying.notAllowed);
  await changePreference({ desktopEnabled: true });
  await enablePush();
  toast(notifying.turnedOn);
}

/** Offers to turn on notifications. Browsers ask for their permission only after a click. */
export const OfferBar = () => (
  <div class={css.bar}>
    <Icon of={BellRing} />
    <p role="status">{notifying.offer}</p>
    <Button size="small" kind="primary" onClick={() => turnOn().catch(toastFailure)}>
      {notifying.turnOn}
    </Button>
    <IconButton icon={X} label={start.notNow} onClick={endOffer} />
  </div>
);
