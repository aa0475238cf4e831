import { toast } from "../parts/toast";
import { text } from "../text";
import { renewAccessToken } from "../wire/access";

/** Downloads an archive by a link. So the browser writes it to the disk, and it may be larger than the memory. */
export async function downloadArchive(path: string, name: string) {
  await renewAccessToken(); // also renews the cookie that authorizes the download
  const link = document.createElement("a");
  link.href = path;
  link.download = name;
  link.click();
  toast(text.account.exporting);
}
