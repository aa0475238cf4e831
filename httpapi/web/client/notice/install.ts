import { signal } from "@preact/signals";
import { toast } from "../parts/toast";
import { text } from "../text";

/** Chromium's way to install the app, while it isn't installed. */
const installEvent = signal<{ prompt(): Promise<unknown> }>();

addEventListener("beforeinstallprompt", (event) => {
  event.preventDefault(); // the browser would ask at the first visit
  installEvent.value = event as never;
});

export const isTouchDevice = matchMedia("(any-pointer: coarse)").matches;

/** On an iPhone or iPad, only the user can install the app, and only the installed app has notifications. */
export const mustInstallByHand = (navigator as { standalone?: boolean }).standalone === false && isTouchDevice;

export const canInstall = () => mustInstallByHand || !!installEvent.value;

export function install() {
  if (mustInstallByHand) toast(text.notice.installOnIPhone);
  void installEvent.peek()?.prompt();
  installEvent.value = undefined; // it works once
}
