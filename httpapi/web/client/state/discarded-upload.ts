import type { Failure } from "../sdk/failure";
import { command } from "../wire/connection";
import { SharedList } from "./shared-list";
import { canSend, canSendNow } from "./storage-owner";

// A file that the user has removed counts against the quota for a day, unless the server learns of it.

type Discarded = { id: string; isFinished: boolean };
const list = new SharedList<Discarded>("discarded");

/** Deletes a file, or else the parts of its upload, as soon as there is a connection. */
export function discardOnServer({ file, key }: { file?: string; key?: string }) {
  const id = file ?? key;
  if (!id) return;
  const discarded = { id, isFinished: !!file };
  list.add(id, discarded);
  void report(discarded);
}

async function report({ id, isFinished }: Discarded) {
  if (!canSendNow()) return;
  try {
    await (isFinished ? command("file.delete", { id }) : command("upload.discard", { key: id }));
  } catch (failure) {
    if ((failure as Failure).temporary) return;
  }
  list.remove(id);
}

canSend.subscribe(async () => {
  for (const discarded of list.read()) await report(discarded);
});
