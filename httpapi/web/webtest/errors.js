/** Resolves with the first error of the page. The client's error boundaries report theirs as uncaught. */
globalThis.firstError = new Promise((report) => {
  addEventListener("error", ({ message, filename }) => report(`${message} in ${filename}`));
  addEventListener("unhandledrejection", ({ reason }) => report(`${reason}\n${reason?.stack}`));
  addEventListener("securitypolicyviolation", (event) => report(`${event.violatedDirective} blocked ${event.blockedURI}`));
  console.error = (...values) => report(values.join(" "));
});
