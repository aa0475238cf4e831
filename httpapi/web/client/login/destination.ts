/** The channel or post from whose public page a visitor has come to an invite. */
export function destinationOf(address = location.pathname + location.search): string | undefined {
  const path = new URLSearchParams(address.split("?")[1]).get("next") ?? "";
  return /^\/c\/[\w-]+\/[\w-]+(\?thread=[\w-]+)?$/.test(path) ? path : undefined;
}
