/** What the browser reports about a path to the media server. */
export type PathStats = Pick<
  RTCIceCandidatePairStats,
  "id" | "bytesReceived" | "requestsReceived" | "responsesReceived"
>;

/** Returns a function that takes the latest stats, and says how many times in a row nothing has arrived. */
export function silenceCounter() {
  let previous = new Map<string, number>();
  let count = 0;
  return (paths: PathStats[]) => {
    const totals = new Map(paths.map((path) => [path.id, totalOf(path)]));
    const hasReceived = [...totals].some(([id, total]) => total > (previous.get(id) ?? 0));
    // In a browser that doesn't count keepalives, a quiet call would look broken.
    const isUnknown = paths.length === 0 ? count + previous.size === 0 : paths[0]?.responsesReceived === undefined;
    previous = totals;
    count = hasReceived || isUnknown ? 0 : count + 1;
    return count;
  };
}

const totalOf = ({ bytesReceived = 0, requestsReceived = 0, responsesReceived = 0 }: PathStats) =>
  bytesReceived + requestsReceived + responsesReceived;
