/**
 * The features that the client uses although one of the oldest browsers lacks them or has only a part of them, each with
 * the reason why this does no harm. An entry also covers what is below it in the data, such as the values of a property.
 * If the reason is a check or a fallback in the code, `onlyIn` names the files that have it.
 */
export const exceptions = [
  {
    reason: "Before iOS 18.4, the screen of the installed app still goes to sleep.",
    features: ["api.WakeLock.request", "api.Navigator.wakeLock"],
    onlyIn: ["call/awake.ts", "wire/secure.ts"],
  },
  {
    reason: "Other browsers install the app from their own menu.",
    features: ["api.Window.beforeinstallprompt_event"],
    onlyIn: ["notice/install.ts"],
  },
  { reason: "The field works without its suggestions.", features: ["html.elements.datalist"] },
  {
    reason: "Older versions of Chrome only give the error another name, which the code doesn't rely on.",
    features: ["api.AbortSignal.timeout_static"],
    onlyIn: ["call/diagnosis.ts", "shell/update.tsx"],
  },
  {
    reason: "Chrome fails on an empty form, which has nothing to share anyway.",
    features: ["api.Request.formData"],
    onlyIn: ["offline/share.tsx", "worker.ts"],
  },
  {
    reason: "The page only looks a little different, or renders more than it shows.",
    features: [
      "css.at-rules.starting-style",
      "css.properties.accent-color",
      "css.properties.align-content.safe",
      "css.properties.content-visibility",
      "css.properties.forced-color-adjust",
      "css.properties.overscroll-behavior",
      "css.properties.scrollbar-color",
      "css.properties.scrollbar-gutter",
      "css.properties.scrollbar-width",
      "css.properties.text-wrap.pretty",
      "css.selectors.selection",
      "api.CanvasRenderingContext2D.imageSmoothingQuality",
      "api.HTMLElement.focus.options_preventScroll_parameter",
      "api.ServiceWorkerRegistration.showNotification.options_badge_parameter",
      "api.ServiceWorkerRegistration.showNotification.options_requireInteraction_parameter",
      "api.Window.devicePixelRatio",
    ],
  },
  {
    reason: "Firefox for Android offers only some colors to choose from.",
    features: ["html.elements.input.type_color"],
  },
  {
    reason: "A tone may start or end abruptly.",
    features: ["api.AudioParam.exponentialRampToValueAtTime", "api.AudioParam.linearRampToValueAtTime"],
  },
  {
    reason: "It is for a mouse or a keyboard, and only phones lack it.",
    features: [
      "css.properties.cursor",
      "css.properties.resize",
      "api.DataTransferItem.webkitGetAsEntry",
      "api.Element.wheel_event",
      "api.KeyboardEvent.code",
    ],
  },
  {
    reason: "It is for touch screens, and only desktop browsers lack it.",
    features: [
      "api.Element.touchcancel_event",
      "api.Element.touchend_event",
      "api.Element.touchmove_event",
      "api.Element.touchstart_event",
      "api.Touch",
      "api.TouchEvent",
      "api.TouchList",
    ],
  },
  {
    reason: "It turns off a behavior that the other browsers don't have.",
    features: [
      "css.properties.-webkit-touch-callout",
      "css.properties.overflow-anchor",
      "html.elements.video.playsinline",
    ],
  },
  {
    reason: "The styles have a rule for each browser.",
    features: [
      "css.selectors.-moz-progress-bar",
      "css.selectors.-moz-range-thumb",
      "css.selectors.-moz-color-swatch",
      "css.selectors.-webkit-progress-bar",
      "css.selectors.-webkit-progress-value",
      "css.selectors.-webkit-slider-thumb",
    ],
  },
  {
    reason: "The code checks for it. Without it, a select handles its keys as usual.",
    features: ["api.HTMLSelectElement.showPicker"],
    onlyIn: ["parts/select-keys.ts"],
  },
  { reason: "esbuild adds the prefix.", features: ["css.properties.backdrop-filter", "css.properties.user-select"] },
  {
    reason: "The list of devices is read again whenever its dialog opens.",
    features: ["api.MediaDevices.devicechange_event"],
  },
  { reason: "All browsers accept a MediaStream.", features: ["api.HTMLMediaElement.srcObject"] },
  {
    reason: "It detects that iOS has taken the microphone away.",
    features: ["api.MediaStreamTrack.muted"],
    onlyIn: ["call/pipeline.ts"],
  },
  {
    reason: "The code checks for it. Without it, the system chooses the speaker.",
    features: ["api.HTMLMediaElement.setSinkId", "api.HTMLMediaElement.sinkId"],
    onlyIn: ["call/speaker.ts"],
  },
  {
    reason: "iPhones don't warn before a page closes. Nothing replaces that.",
    features: ["api.Window.beforeunload_event"],
  },
  {
    reason: "iPhones send no such event. A button or a long press opens the same menu.",
    features: ["api.Element.contextmenu_event"],
  },
  {
    reason: "wire/secure.ts offers these as optional. iPhones have notifications only for an installed client.",
    features: ["api.Navigator.setAppBadge", "api.Notification"],
  },
  {
    reason:
      "Without them, a click on a notification opens the client or its inbox, and the next start renews the subscription.",
    features: [
      "api.ServiceWorkerGlobalScope.notificationclick_event",
      "api.ServiceWorkerGlobalScope.pushsubscriptionchange_event",
      "api.ServiceWorkerRegistration.showNotification.options_data_parameter",
    ],
  },
  {
    reason: "Safari also reports the key code 229.",
    features: ["api.KeyboardEvent.isComposing"],
    onlyIn: ["state/key.ts"],
  },
  {
    reason: "The button is shown only if document.pictureInPictureEnabled is set.",
    features: [
      "api.Document.exitPictureInPicture",
      "api.Document.pictureInPictureElement",
      "api.Document.pictureInPictureEnabled",
      "api.HTMLVideoElement.leavepictureinpicture_event",
      "api.HTMLVideoElement.requestPictureInPicture",
    ],
    onlyIn: ["call/room.ts", "call/tile.tsx", "call/video.tsx"],
  },
  {
    reason: "Without the hint, a stream still has the size and frame rate of its quality.",
    features: ["api.MediaStreamTrack.contentHint"],
    onlyIn: ["call/screen.ts"],
  },
  {
    reason: "The style only matters where a tile can fill the screen.",
    features: ["css.selectors.fullscreen"],
    onlyIn: ["call/gallery.module.css", "call/tile.module.css"],
  },
  {
    reason: "Where the property is missing, nothing fills the screen.",
    features: ["api.Document.fullscreenElement"],
    onlyIn: ["parts/toast.tsx"],
  },
  {
    reason: "The code checks document.fullscreenEnabled first.",
    features: [
      "api.Document.exitFullscreen",
      "api.Document.fullscreenElement",
      "api.Document.fullscreenEnabled",
      "api.Element.requestFullscreen",
    ],
    onlyIn: ["call/full-screen.ts", "console/console.tsx"],
  },
];
