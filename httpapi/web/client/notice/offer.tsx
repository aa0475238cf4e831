import { signal } from "@preact/signals";
import { BellRing, X } from "lucide";
import { Button, IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { toast, toastFailure } from "../parts/toast";
import * as css from "../settings/bar.module.css";
import { onInitialData } from "../state/initial-data";
import { text } from "../text";
import { on } from "../wire/connection";
import { recall, remember } from "../wire/memory";
import { desktopNotifications } from "../wire/secure";
import { askPermission, enablePush } from "./device";
import { canInstall, install, isTouchDevice, mustInstallByHand } from "./install";
import { changePreference } from "./preference";

/** What the page offers after a mention. Each is also the localStorage entry that exists once the user has answered. */
export const currentOffer = signal<"notificationOffer" | "installOffer">();

function offer() {
  if (!mustInstallByHand && desktopNotifications?.permission === "default" && !recall("notificationOffer"))
    currentOffer.value = "notificationOffer";
  else if (canInstall() && isTouchDevice && !recall("installOffer")) currentOffer.value = "installOffer";
}

function endOffer() {
  if (currentOffer.value) remember(currentOffer.value, "answered");
  currentOffer.value = undefined;
}

on("newNotification", ({ type }) => (type.endsWith("_MENTION") || mustInstallByHand) && offer());
// The mention may have come while the client was closed.
onInitialData(({ communities }) => {
  if (communities.some(({ channels }) => channels?.some(({ mentions }) => mentions > 0))) offer();
});

async function turnOn() {
  if (!(await askPermission())) return toast(text.notice.notAllowed);
  await changePreference({ desktopEnabled: true });
  await enablePush();
  toast(text.notice.turnedOn);
}

/** Offers to turn on notifications, or to install the app. Browsers allow both only after a click. */
export function OfferBar() {
  const isAboutApp = currentOffer.value === "installOffer";
  const accept = () => {
    endOffer();
    if (isAboutApp) install();
    else turnOn().catch(toastFailure);
  };
  return (
    <div class={`${css.bar} ${mustInstallByHand ? "" : css.stacked}`}>
      <Icon of={BellRing} />
      <p role="status">{text.notice[mustInstallByHand ? "installOnIPhone" : isAboutApp ? "installOffer" : "offer"]}</p>
      {!mustInstallByHand && (
        <Button size="small" kind="primary" onClick={accept}>
          {isAboutApp ? text.notice.install : text.notice.turnOn}
        </Button>
      )}
      <IconButton icon={X} label={text.login.notNow} onClick={endOffer} />
    </div>
  );
}
