import { deleteStoredFiles } from "./file-store";

/** Matches the localStorage entries with what a user has written, and with the conversations that they have opened. */
const personalKey = /^(outbox$|uploads$|recent$|known-lists$|draft:|unread:|small:|channel:)/;

/** Deletes the user's drafts, unsent messages, files and offline copy. The page must load again afterwards. */
export async function deleteStoredData() {
  await deleteStoredFiles().catch(() => undefined); // there are none
  for (const storage of [localStorage, sessionStorage])
    for (const key of Object.keys(storage)) if (personalKey.test(key)) storage.removeItem(key);
}
