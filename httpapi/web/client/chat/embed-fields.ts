import type { EmbedField } from "../sdk/types";

/** For each field of an embed, how many fields its row has. Bots build tables on Discord's rule, which this is. */
export function fieldsPerRow(fields: readonly EmbedField[], columns: number): number[] {
  const rows: EmbedField[][] = [];
  for (const field of fields) {
    const last = rows.at(-1);
    if (field.inline && last?.[0]?.inline && last.length < columns) last.push(field);
    else rows.push([field]);
  }
  return rows.flatMap((row) => row.map(() => row.length));
}
