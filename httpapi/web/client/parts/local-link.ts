/** Whether a text is a link that opens only on this computer, because its host is a loopback address. */
export const isLocalLink = (link: string) =>
  /^https?:\/\/(([\w-]+\.)*localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1\])([:/]|$)/i.test(link);
