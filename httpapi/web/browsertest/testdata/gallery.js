// Lets a test read the tiles of a call.
(() => {
  /** Whether nothing clips or covers a tile. */
  function isWhole(tile) {
    const { left, right, top, bottom } = tile.getBoundingClientRect();
    return [[left + 6, top + 6], [right - 6, bottom - 6]].every((corner) => tile.contains(document.elementFromPoint(...corner)));
  }
  /** The names on the tiles that are completely visible. */
  globalThis.tiles = () =>
    [...document.querySelectorAll("[data-tile]")].filter(isWhole).map((tile) => tile.querySelector("button").ariaLabel.replace("Enlarge ", ""));
  return true;
})();
