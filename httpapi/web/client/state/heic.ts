import { failureFrom, offline } from "../sdk/failure";
import { accessToken, withAccessToken } from "../wire/access";
import { pendingWork } from "../wire/pending-work";
import { upload } from "../wire/transfer";
import { discardOnServer } from "./discarded-upload";

const heicStart = /^ftyp(hei[cxms]|hev[cx]|mif1|msf1)$/;
const maxWidth = 1920;

/** Returns a HEIC photo without metadata, as a JPEG or preferably as `format`, and any other file as it is. */
export const convertIfHeic = (file: File, format: "jpeg" | "png" = "jpeg") => pendingWork.track(convert(file, format));

async function convert(file: File, format: string): Promise<File> {
  const start = file.slice(4, 12).text();
  if (!heicStart.test(await start.catch(() => ""))) return file;
  const picture = (await convertHere(file, format).catch(() => null)) ?? (await convertOnServer(file));
  return new File([picture], file.name.replace(/\.hei[cf]$/i, picture.type.replace("image/", ".")), {
    type: picture.type,
  });
}

/** Works only in Safari. */
async function convertHere(photo: File, format: string): Promise<Blob | null> {
  const bitmap = await createImageBitmap(photo);
  const width = Math.min(maxWidth, bitmap.width);
  const height = Math.ceil((bitmap.height * width) / bitmap.width);
  const canvas = Object.assign(document.createElement("canvas"), { width, height });
  canvas.getContext("2d")?.drawImage(bitmap, 0, 0, width, height);
  bitmap.close();
  return new Promise((resolve) => canvas.toBlob(resolve, `image/${format}`, 0.9));
}

/** The server stores a banner as a JPEG. No one else learns its id, because no profile gets it. */
async function convertOnServer(photo: File): Promise<Blob> {
  const { id } = await upload(photo, { resourceType: "USER_BANNER" });
  const lost = () => Promise.reject(offline());
  const download = () =>
    fetch(`/api/file/${id}`, { cache: "no-store", headers: { Authorization: `Bearer ${accessToken()}` } }).catch(lost);
  try {
    const response = await withAccessToken(download);
    if (!response.ok) throw await failureFrom(response);
    return await response.blob().catch(lost);
  } finally {
    discardOnServer({ file: id });
  }
}
