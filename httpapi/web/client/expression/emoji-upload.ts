import { signal } from "@preact/signals";
import { maxEmoji } from "../sdk/limits";
import type { CustomEmoji } from "../sdk/types";
import { customEmojiIn, keepEmoji } from "../state/emoji";
import { convertIfHeic } from "../state/heic";
import { text } from "../text";
import { explain } from "../text/failure";
import { connectionState } from "../wire/connection";
import { rest } from "../wire/rest";
import { createWithFile } from "./community-file";
import { freeName, nameFromFile } from "./emoji-name";
import { emojiPicture } from "./emoji-picture";

/** A file that the user has chosen as an emoji. */
export interface EmojiUpload {
  communityId: string;
  file: File;
  /** Whether it gets a number if its name is taken. Otherwise it is skipped, so that a folder can be dropped again. */
  mayBeNumbered?: boolean;
  state: "waiting" | "added" | "duplicate" | "refused" | "failed";
  /** Why it was not added. */
  problem?: string;
}

/** They go on when the user leaves the settings. */
export const emojiUploads = signal<readonly EmojiUpload[]>([]);
connectionState.subscribe((state) => {
  if (state === "ended") emojiUploads.value = [];
});

/** Adds files as emoji. Their results replace those of the earlier files, unless some of these still wait. */
export function uploadEmoji(communityId: string, files: readonly File[]) {
  const added = files.map((file): EmojiUpload => ({ communityId, file, state: "waiting" }));
  emojiUploads.value = [...(isRunning ? emojiUploads.value : []), ...added];
  void run();
}

/** Tries a file again that was not added. */
export function uploadAgain(upload: EmojiUpload) {
  update(upload, { state: "waiting", problem: undefined, mayBeNumbered: upload.state === "duplicate" });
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

async function add({ communityId, file: chosen, mayBeNumbered }: EmojiUpload): Promise<Result> {
  const file = await convertIfHeic(chosen, "png");
  const existing = (await customEmojiIn(communityId).settled()) ?? [];
  const isTaken = (name: string) => existing.some((emoji) => emoji.name === name);
  const wanted = nameFromFile(file.name);
  if (existing.length >= maxEmoji) return { state: "failed", problem: text.emoji.full };
  const picture = await emojiPicture(file);
  if (typeof picture === "string") return { state: "refused", problem: text.emoji.problems[picture] };
  if (wanted && isTaken(wanted) && !mayBeNumbered)
    return { state: "duplicate", problem: text.emoji.duplicate(`:${wanted}:`) };

  const name = freeName(wanted ?? "emoji", isTaken);
  const create = (fileId: string) =>
    rest<CustomEmoji>("POST", `/api/custom-emoji/community/${communityId}`, { name, fileId });
  keepEmoji({ emoji: await createWithFile(picture, "CUSTOM_EMOJI", communityId, create) });
  return { state: "added" };
}
