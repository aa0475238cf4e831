/**
 * Keeps the keyboard of a phone from covering the text box. Most browsers make the page smaller when the keyboard
 * opens. Safari lays it over the page, so the client has to make the page smaller.
 */
export function makeRoomForKeyboard() {
  const view = visualViewport;
  if (!view) return;
  const resizePage = () => {
    const coveredHeight = innerHeight - view.height * view.scale;
    const isKeyboardOpen = coveredHeight > 80; // browser bars are lower
    document.documentElement.style.setProperty("--l-window", isKeyboardOpen ? `${view.height}px` : "");
    if (isKeyboardOpen && view.scale === 1) scrollTo(0, 0); // undoes that Safari has scrolled the page up
  };
  view.addEventListener("resize", resizePage);
}
