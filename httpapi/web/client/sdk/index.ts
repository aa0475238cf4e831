export type { AccountFeedOptions, AccountPosition } from "./account-feed.js";

import type { Span } from "./types.js";

export type { OpenBrowser } from "./browser-login.js";
export { Client, type ClientOptions } from "./client.js";
export { Failure } from "./failure.js";
export type { Conversation, FeedMessage, FeedOptions } from "./feed.js";
export type { Frame } from "./frame.js";
export * as limits from "./limits.js";
export type { Credentials, SavedLogin } from "./login.js";
export type { PagedOperation } from "./paging.js";
export type { ConnectionState } from "./socket.js";
export type * from "./types.js";
export type { UploadOptions } from "./upload.js";

/** The text of a message, with its Markdown. */
export const textOf = ({ spans }: { spans: Span[] }) => spans.map(({ text }) => text ?? "").join("");
