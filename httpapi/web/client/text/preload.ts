/** Starts to download a module of the page's import map, without running it. */
export function preload(specifier: string) {
  const { imports } = JSON.parse(document.querySelector("script[type=importmap]")?.textContent ?? "");
  document.head.append(
    Object.assign(document.createElement("link"), { rel: "modulepreload", href: imports[specifier] }),
  );
}
