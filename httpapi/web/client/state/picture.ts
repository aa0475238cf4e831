import { rest } from "../wire/rest";
import type { File as StoredFile } from "../wire/types";

type Purpose = "USER_AVATAR" | "USER_BANNER" | "COMMUNITY_AVATAR" | "COMMUNITY_BANNER" | "CUSTOM_EMOJI";

/** Uploads a picture for a user or a community, and returns its id. It is shown once a profile or emoji has this id. */
export async function uploadPicture(picture: Blob, purpose: Purpose, ownerId: string): Promise<string> {
  const form = new FormData();
  form.append("file", picture, `picture.${picture.type.split("/")[1]}`);
  form.append("resourceType", purpose);
  form.append("resourceId", ownerId);
  return (await rest<StoredFile>("POST", "/api/file-upload", form)).id;
}
