/** The search panel. */
export const searching = {
  searchHint: "Search messages and file names. Choose a filter, or type from:, in:, has:, before: or after:.",
  unknown: {
    from: (name: string) => `Couldn't tell who “${name}” is. Type a full username.`,
    in: (name: string) => `Couldn't tell which channel “${name}” is. Type its full name.`,
    has: (_kind: string) => "Use has: with file, image, video, audio or document.",
    before: (_date: string) => "Use before: with a date such as 2025-03-14, 2025-03 or yesterday.",
    after: (_date: string) => "Use after: with a date such as 2025-03-14, 2025-03 or yesterday.",
  },
  clear: "Clear search",
  found: (n: number, all: boolean) => `${n}${all ? "" : "+"} ${n === 1 ? "message" : "messages"}`,
  searchedBackTo: (time: string) => `Searched back to ${time}`,
  searchOlder: "Search older messages",
  busy: "Searching…",
  none: "No results",
  noneYet: "No results yet",
  noneTitle: (query: string) => `No results for “${query}”`,
  noneText: "Check the spelling, or try fewer words.",
  noneFiltered: "No results match these filters.",
  withoutFilters: "Search without filters",
};
