import { File, FileArchive, FileMusic, FileSpreadsheet, FileText, Film, type IconNode, Image } from "lucide";
import type { Memo } from "../sdk/types";
import { text } from "../text";

const icons: [RegExp, IconNode][] = [
  [/^image\//, Image],
  [/^video\//, Film],
  [/^audio\//, FileMusic],
  [/sheet|excel|csv/, FileSpreadsheet],
  [/zip|rar|7z|tar|compressed|bzip/, FileArchive],
  [/^text\/|pdf|word|document|presentation|powerpoint/, FileText],
];

export const iconOf = (type: string): IconNode => icons.find(([pattern]) => pattern.test(type))?.[1] ?? File;

/** The type of a file in a few letters, from the end of its name: "PDF". */
export const shortTypeOf = (name: string) =>
  /\.([a-z0-9]{1,5})$/i.exec(name)?.[1]?.toUpperCase() ?? text.chat.attachment;

/** Names a file that has no name of its own: "Pasted picture 2026-03-14 08-05-30.png". */
export function nameWithTime(name: string, extension: string): string {
  const now = new Date();
  const local = new Date(now.getTime() - now.getTimezoneOffset() * 60_000).toISOString();
  return `${name} ${local.slice(0, 19).replace("T", " ").replaceAll(":", "-")}.${extension}`;
}

/** Whether a file is a voice memo, whose name isn't worth showing. Older ones have no waveform, only such a name. */
export const isMemo = ({ name, memo }: { name: string; memo?: Memo | null }) =>
  !!memo || /\d{4}-\d\d-\d\d \d\d-\d\d-\d\d\.(webm|m4a)$/.test(name);
