import type { Clip } from "../sdk/types";
import { command, read } from "../wire/connection";
import { loadable } from "./loader";
import { pageOf, readPages } from "./pages";

const pageSize = 500;
const loadPage = async (continuationToken?: string) =>
  pageOf(await read("clip.list", { continuationToken }), pageSize, ({ id }) => id);

/** The user's own clips, newest first. */
export const clips = loadable<readonly Clip[]>({
  subject: "clips",
  maxAge: 0,
  load: async () => (await readPages(loadPage)).rows,
});

/** Shows a clip on the user's profile, or hides it there. */
export async function changeClip(id: string, isPublic: boolean) {
  const changed = await command("clip.update", { clipId: id, isPublic });
  clips.change((all) => all.map((clip) => (clip.id === id ? changed : clip)));
}

export async function deleteClip(id: string) {
  await command("clip.delete", { clipId: id });
  clips.change((all) => all.filter((clip) => clip.id !== id));
}
