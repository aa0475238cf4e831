// Uses of features that the oldest browsers lack, for the test of the check.
export function Sample({ field }: { field: HTMLElement }) {
  requestIdleCallback(() => undefined); // finds api.Window.requestIdleCallback
  void URL.parse("/"); // finds api.URL.parse_static
  void document.startViewTransition(); // finds api.Document.startViewTransition
  field.moveBefore(field, null); // finds api.Element.moveBefore
  field.focus({ focusVisible: true }); // finds api.HTMLElement.focus.options_focusVisible_parameter
  field.addEventListener("beforematch", () => undefined); // finds api.Element.beforematch_event
  const { vibrate } = navigator; // finds api.Navigator.vibrate
  // finds html.elements.dialog.closedby, finds api.Element.scrollend_event
  return <dialog closedby="any" onScrollEnd={() => vibrate(1)} />;
}
