import type { ErrorDetails, Reason } from "../sdk/types";
import { text } from ".";
import { bytes, list } from "./format";

/** Reasons without a text of their own. The kind of the failure says enough, or this client can't cause them. */
type ExplainedByKind =
  | "BAD_REQUEST"
  | "CONFLICT"
  | "FORBIDDEN"
  | "INTERNAL"
  | "NOT_FOUND"
  | "PAYLOAD_TOO_LARGE"
  | "RATE_LIMITED"
  | "UNAUTHENTICATED"
  | "UNAVAILABLE"
  | "UNKNOWN"
  | "UNPROCESSABLE"
  | "VALIDATION_FAILED"
  // To the user, these are the same as a poor connection.
  | "DEADLINE_EXCEEDED"
  | "REQUEST_ABORTED"
  | "SHUTTING_DOWN"
  // Each is a kind of its own.
  | "SLOWMODE"
  | "TIMED_OUT"
  // The client doesn't tell a user who has blocked him.
  | "DM_BLOCKED"
  // "This doesn't exist" and "You don't have permission".
  | "ALIAS_GROUP_NOT_FOUND"
  | "ATTACH_NOT_ALLOWED"
  | "AUTOMOD_RULE_NOT_FOUND"
  | "CATEGORY_NOT_FOUND"
  | "CHANNEL_NOT_FOUND"
  | "CLIP_NOT_FOUND"
  | "COMMUNITY_NOT_FOUND"
  | "DM_NOT_FOUND"
  | "FILE_NOT_FOUND"
  | "FILE_NOT_OWNED"
  | "IMPORT_NOT_FOUND"
  | "INVITE_NOT_OWNED"
  | "MESSAGE_NOT_FOUND"
  | "NODE_NOT_FOUND"
  | "NOTIFICATION_NOT_FOUND"
  | "REPLAY_SEGMENT_NOT_FOUND"
  | "ROLE_NOT_FOUND"
  | "SESSION_NOT_FOUND"
  | "THUMBNAIL_NOT_FOUND"
  // The setup page has a text for it.
  | "SETUP_TOKEN_INVALID"
  // The session has ended, and the client shows the login page.
  | "REFRESH_TOKEN_INVALID"
  | "TOKEN_REVOKED"
  // Mistakes of a program, which its user can't correct.
  | "ALREADY_ANSWERED"
  | "CURRENT_SESSION_UNKNOWN"
  | "FILE_REQUIRED"
  | "MALFORMED_BODY"
  | "MESSAGE_TARGET_INVALID"
  | "NONCE_CONFLICT"
  | "NOT_FOR_BOTS"
  | "QUOTE_OTHER_CONTEXT"
  | "SIGNED_URL_INVALID"
  | "STORAGE_UNSUPPORTED"
  | "TOO_MANY_WINDOWS"
  | "UNKNOWN_OPERATION"
  | "UPLOAD_INCOMPLETE"
  | "UPLOAD_NOT_FOUND"
  | "UPLOAD_TARGET_NOT_ALLOWED";

/** A new reason of the server is a type error until it has a text, or is in ExplainedByKind. */
type ReasonTexts<R extends Reason> = Record<Exclude<R, ExplainedByKind>, string> & Partial<Record<R, string>>;

/** The fields whose values people write themselves. Others hold IDs or constants. */
const writtenFields = /^(bio|description|displayName|explanation|guidelines|location|name|nickname|rules|text|topic)$/;
const maxQuoted = 100;

/** The beginning of each text that someone else has saved in the meantime. */
function theirTexts({ current }: ErrorDetails): string[] {
  return Object.entries(current ?? {}).flatMap(([field, value]) => {
    const characters = typeof value === "string" && writtenFields.test(field) ? [...value] : [];
    if (characters.length === 0) return [];
    return characters.slice(0, maxQuoted).join("") + (characters.length > maxQuoted ? "…" : "");
  });
}

export function textOfReason(reason: Reason, details: ErrorDetails = {}): string | undefined {
  const reasons = text.reasons;
  const { autoMod, communities, maxBytes, mimeType, address = "", diagnosis = "" } = details;
  switch (reason) {
    case "ACCOUNT_BANNED":
      return [
        reasons[reason],
        details.ban?.reason && reasons.banReason(details.ban.reason),
        details.ban?.contact && reasons.banContact(details.ban.contact),
      ]
        .filter(Boolean)
        .join(" ");
    case "AUTOMOD_BLOCKED":
      return reasons[reason](autoMod?.explanation || reasons.autoModCauses[autoMod?.cause ?? "WORDS"]);
    case "EDIT_CONFLICT":
      return [
        reasons[reason],
        ...theirTexts(details).map((quote) => reasons.theirText(quote)),
        details.current && reasons.saveAgain,
      ]
        .filter(Boolean)
        .join(" ");
    case "FILE_TOO_LARGE":
      return maxBytes ? reasons.fileOverLimit(bytes(maxBytes)) : reasons[reason];
    case "FILE_TYPE_NOT_ALLOWED":
      return mimeType ? reasons.mimeTypeNotAllowed(mimeType) : reasons[reason];
    case "IMPORT_SOURCE_UNREACHABLE":
      return reasons[reason](address);
    case "IMPORT_SOURCE_UNREADABLE":
      return reasons[reason](diagnosis);
    case "LAST_ADMIN":
      return communities ? reasons.lastAdminOf(list(communities)) : reasons[reason];
  }
  const texts: ReasonTexts<typeof reason> = reasons;
  return texts[reason];
}
