import { signal } from "@preact/signals";
import { convertIfHeic } from "../state/heic";
import { text } from "../text";
import { explain } from "../text/failure";
import { emojiPicture } from "./emoji-picture";
import type { ExpressionKind } from "./kind";

/** A file that the user has chosen as an emoji or sticker. */
export interface EmojiUpload {
  kind: ExpressionKind;
  communityId: string;
  file: File;
  /** Whether it is added even if its name is taken. Otherwise it is skipped, so that a folder can be dropped again. */
  keepsBoth?: boolean;
  state: "waiting" | "added" | "duplicate" | "refused" | "failed";
  /** Why it was not added. */
  problem?: string;
}

/** They go on when the user leaves the settings. */
export const emojiUploads = signal<readonly EmojiUpload[]>([]);

/** Adds files as emoji or stickers. Their results replace those of the earlier files, unless some of these still wait. */
export function uploadEmoji(kind: ExpressionKind, communityId: string, files: readonly File[]) {
  const added = files.map((file): EmojiUpload => ({ kind, communityId, file, state: "waiting" }));
  emojiUploads.value = [...(isRunning ? emojiUploads.value : []), ...added];
  void run();
}

/** Tries a file again that was not added. */
export function uploadAgain(upload: EmojiUpload) {
  update(upload, { state: "waiting", problem: undefined, keepsBoth: upload.state === "duplicate" });
  void run();
}

function update(upload: EmojiUpload, change: Partial<EmojiUpload>) {
  emojiUploads.value = emojiUploads.value.map((other) => (other === upload ? { ...upload, ...change } : other));
}

let isRunning = false;

/** Adds the files one after the other, so that each sees the names of those before it. */
async function run() {
  if (isRunning) return;
  isRunning = true;
  const next = () => emojiUploads.peek().find(({ state }) => state === "waiting");
  for (let upload = next(); upload; upload = next()) update(upload, await add(upload).catch(failed));
  isRunning = false;
}

type Result = Pick<EmojiUpload, "state" | "problem">;

const failed = (reason: unknown): Result => ({ state: "failed", problem: explain(reason) });

async function add({ kind, communityId, file: chosen, keepsBoth }: EmojiUpload): Promise<Result> {
  const { words } = kind;
  const file = await convertIfHeic(chosen, "png");
  const existing = (await kind.listIn(communityId).settled()) ?? [];
  const isTaken = (name: string) => existing.some((other) => other.name === name);
  const name = kind.nameFromFile(file.name);
  if (existing.length >= kind.limit) return { state: "failed", problem: words.full };
  const picture = await emojiPicture(file, kind.picture);
  if (typeof picture === "string")
    return { state: "refused", problem: { ...text.emoji.problems, ...words.problems }[picture] };
  if (name && isTaken(name) && !keepsBoth)
    return { state: "duplicate", problem: words.duplicate(kind.titleOf({ name })) };
  await kind.create(communityId, picture, name, isTaken);
  return { state: "added" };
}
