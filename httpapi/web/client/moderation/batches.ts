/** Splits IDs into lists that fit into one request. */
export const inBatches = (ids: string[], size = 1000) =>
  Array.from({ length: Math.ceil(ids.length / size) }, (_, i) => ids.slice(i * size, (i + 1) * size));
