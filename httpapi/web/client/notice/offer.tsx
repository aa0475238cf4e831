import { signal } from "@preact/signals";
import { BellRing, X } from "lucide";
import { focusTextBox } from "../composer/focus";
import { Button, IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { toast, toastFailure } from "../parts/toast";
import * as css from "../settings/bar.module.css";
import { onInitialData } from "../state/initial-data";
import { hasJustJoined } from "../state/joining";
import { me } from "../state/me";
import { outbox } from "../state/outbox";
import { text } from "../text";
import { on } from "../wire/connection";
import { recall, remember } from "../wire/memory";
import { desktopNotifications } from "../wire/secure";
import { askPermission, enablePush, notificationsAllowed, pushState } from "./device";
import { canInstall, install, isTouchDevice, mustInstallByHand } from "./install";
import { changePreference, preference } from "./preference";

/** What the page offers. Each is also the localStorage entry that exists once the user has answered. */
const currentOffer = signal<"notificationOffer" | "installOffer">();
/** The second offer waits for another visit. */
let hasOffered = false;

function offer() {
  if (hasOffered) return;
  const isUndecided = desktopNotifications?.permission === "default" && preference.peek()?.desktopEnabled !== false;
  if (!mustInstallByHand && isUndecided && !recall("notificationOffer")) currentOffer.value = "notificationOffer";
  else if (canInstall() && isTouchDevice && !recall("installOffer")) currentOffer.value = "installOffer";
  hasOffered = !!currentOffer.peek();
}

function endOffer() {
  const ended = currentOffer.peek();
  if (ended) remember(ended, "answered");
  currentOffer.value = undefined;
}

// The moments after which a user expects to hear from others.
hasJustJoined.subscribe((hasJoined) => hasJoined && offer());
outbox.subscribe((messages) => messages.length > 0 && offer());
on("memberAddedToCommunity", offer);
on("newNotification", offer);
on("messageSaved", ({ remindAt }) => remindAt && offer());
on("scheduledEventInterest", ({ userId, isInterested }) => isInterested && userId === me.peek()?.id && offer());
onInitialData(({ notifications }) => notifications.unreadItems.length > 0 && offer());
// The user may turn them on in the settings instead.
notificationsAllowed.subscribe((isAllowed) => isAllowed && endOffer());

async function turnOn() {
  if (!(await askPermission())) return toast(text.notice.notAllowed);
  await changePreference({ desktopEnabled: true });
  await enablePush();
  toast(pushState.peek() === "on" ? text.notice.turnedOn : text.notice.turnedOnWhileOpen);
}

/**
 * Offers to turn on notifications, or to install the app. Browsers allow both only after a click. It must stand above a
 * list of messages, which keeps its rows in place when it shrinks.
 */
export function OfferBar() {
  if (!currentOffer.value) return null;
  const isAboutApp = currentOffer.value === "installOffer";
  const close = () => {
    endOffer();
    focusTextBox();
  };
  const accept = () => {
    close();
    if (isAboutApp) install();
    else turnOn().catch(toastFailure);
  };
  return (
    <div class={css.bar}>
      <Icon of={BellRing} />
      <p role="status">
        {mustInstallByHand ? text.notice.installOnIPhone : isAboutApp ? text.notice.installOffer : text.notice.offer}
      </p>
      {!mustInstallByHand && (
        <Button size="small" kind="primary" onClick={accept}>
          {isAboutApp ? text.notice.install : text.notice.turnOn}
        </Button>
      )}
      <IconButton icon={X} label={text.login.notNow} onClick={close} />
    </div>
  );
}
