import type { File as StoredFile } from "../sdk/types";
import { upload } from "../wire/transfer";

type Purpose = StoredFile["resourceType"];

/** Uploads a picture for a user or a community, and returns its id. It is shown once a profile has this id. */
export const uploadPicture = (picture: Blob, purpose: Purpose, ownerId: string) =>
  uploadFile(picture, `picture.${picture.type.split("/")[1]}`, purpose, ownerId);

export async function uploadFile(file: Blob, name: string, purpose: Purpose, ownerId: string): Promise<string> {
  return (await upload(new File([file], name, file), { resourceType: purpose, resourceId: ownerId })).id;
}
