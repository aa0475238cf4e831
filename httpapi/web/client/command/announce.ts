// A live region must be in the page before its text changes.
const region = document.body.appendChild(document.createElement("p"));
region.className = "hidden";
region.setAttribute("aria-live", "polite");

let timer = 0;

/** Lets screen readers say a text. */
export function announce(text: string) {
  region.textContent = text;
  clearTimeout(timer);
  timer = setTimeout(() => region.replaceChildren(), 10_000); // a dismissed answer must not stay in the page
}
