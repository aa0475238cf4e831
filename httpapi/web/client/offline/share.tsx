import { useEffect, useState } from "preact/hooks";
import type { Candidate } from "../find/candidate";
import { DestinationDialog } from "../find/destination";
import { toast } from "../parts/toast";
import { maxAttachments, maxMessageText } from "../sdk/limits";
import type { Conversation } from "../state/conversation";
import { returnDraft } from "../state/draft";
import { me } from "../state/me";
import { lacks } from "../state/permission";
import { go, pathOf } from "../state/route";
import { addFiles } from "../state/upload";
import { text } from "../text";
import { cacheStorage } from "../wire/secure";

// worker.ts stores what another app has shared. It waits there, also during a login, until the user has chosen.

const cacheName = "share";
const maxAge = 3_600_000;

interface Shared {
  words: string;
  files: File[];
}

/** It's read at the start, so that an old one is deleted even if no one logs in. */
let waiting = readShared().catch(() => undefined); // the browser forbids storage
if (location.search === "?share=failed") {
  history.replaceState(null, "", "/");
  toast(text.reply.shareFailed, "error");
}

async function readShared(): Promise<Shared | undefined> {
  const stored = await cacheStorage?.match("/share", { cacheName });
  if (!stored) return undefined;
  const form = await stored.formData();
  const [title = "", body = "", url = ""] = ["title", "text", "url"].map((name) => `${form.get(name) ?? ""}`.trim());
  // Apps often repeat the title or the link in the text.
  const lines = [body.includes(title) ? "" : title, body, body.includes(url) ? "" : url];
  const words = lines.filter(Boolean).join("\n").slice(0, maxMessageText);
  const files = form.getAll("files").filter((file): file is File => file instanceof File && file.size > 0);
  const isRecent = Date.now() - Date.parse(stored.headers.get("Date") ?? "") < maxAge;
  if (isRecent && (words || files.length > 0)) return { words, files };
  await cacheStorage?.delete(cacheName);
  return undefined;
}

/** Asks for a conversation, and puts what another app has shared into its draft. */
export function ShareDialog() {
  const [shared, setShared] = useState<Shared>();
  useEffect(() => void waiting.then(setShared), []);
  if (!shared || !me.value) return null;
  const { words, files } = shared;
  const close = () => {
    waiting = Promise.resolve(undefined);
    setShared(undefined);
    void cacheStorage?.delete(cacheName);
  };
  const addToDraft = (where: Conversation, { target }: Candidate) => {
    if (words) returnDraft(where, [{ type: "PLAINTEXT", text: words }]);
    if (addFiles(where.id, files) > 0) toast(text.message.tooMany(maxAttachments), "error");
    close();
    go(target.kind === "channel" ? pathOf.channel(target.channel.communityId, where.id) : pathOf.group(where.id));
  };
  return (
    <DestinationDialog
      title={text.reply.shareTo}
      preview={[words, ...files.map(({ name }) => name)].filter(Boolean).join(", ")}
      action={text.reply.addToDraft}
      accepts={({ target }) =>
        files.length === 0 || target.kind !== "channel" || !lacks("ATTACH_FILES", target.channel)
      }
      onChoose={addToDraft}
      onClose={close}
    />
  );
}
