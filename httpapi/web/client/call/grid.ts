/** In CSS pixels. */
export interface Size {
  width: number;
  height: number;
}

export const tileGap = 8;
/** A smaller tile has no room for a name and its buttons. */
const smallestTile: Size = { width: 136, height: 84 };
/** Also limits the videos that a device decodes at once. */
const maxPageSize = 25;

const countIn = (length: number, tile: number) => Math.max(1, Math.floor((length + tileGap) / (tile + tileGap)));
const shareOf = (length: number, count: number) => Math.max(0, (length + tileGap) / count - tileGap);

/** How many tiles an area shows at once: at least one. */
export const pageSizeOf = ({ width, height }: Size) =>
  Math.min(maxPageSize, countIn(width, smallestTile.width) * countIn(height, smallestTile.height));

/** The grid with the largest tiles that fits an area. Their shape is between 3:2 and 16:9. */
export function gridOf(tiles: number, area: Size) {
  let best = { columns: 1, width: 0, height: 0 };
  for (let columns = 1; columns <= tiles; columns++) {
    const rowHeight = shareOf(area.height, Math.ceil(tiles / columns));
    const width = Math.floor(Math.min(shareOf(area.width, columns), (rowHeight * 16) / 9));
    const height = Math.floor(Math.min(rowHeight, (width * 2) / 3));
    if (width * height > best.width * best.height) best = { columns, width, height };
  }
  return best;
}
