import type { ComponentChildren } from "preact";

const allowed = new Set(["http:", "https:", "mailto:"]);

interface Props {
  to: string;
  /** The text of a link such as `[text](address)`. */
  text?: string;
  children: ComponentChildren;
}

/** A link to another page, or to a place in this client. */
export function Link({ to, text = "", children }: Props) {
  if (!URL.canParse(to)) return children;
  const address = new URL(to);
  if (!allowed.has(address.protocol)) return children;
  if (address.origin === location.origin && !address.pathname.startsWith("/api/")) {
    const path = address.hash.startsWith("#/") ? address.hash.slice(1) : address.pathname + address.search;
    // A path that begins with two slashes would lead to another server.
    return <a href={path.replace(/^[/\\]+/, "/")}>{children}</a>;
  }
  return (
    <a href={address.href} title={text && address.href} target="_blank" rel="noreferrer noopener">
      {isMisleading(text, address) ? address.href : children}
    </a>
  );
}

/** Whether the text of a link looks like a URL of another server than the link's. Then the real URL is shown. */
function isMisleading(text: string, { host }: URL): boolean {
  const shown = /^\s*(?:https?:\/\/)?((?:[\w-]+\.)+[a-z]{2,})/i.exec(text)?.[1]?.toLowerCase();
  return shown !== undefined && shown.replace(/^www\./, "") !== host.replace(/^www\./, "");
}
