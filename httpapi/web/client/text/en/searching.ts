/** The search panel. */
export const searching = {
  searchHint: "Search by keyword, then narrow it down with filters.",
  clear: "Clear search",
  found: (n: number, all: boolean) => `${n}${all ? "" : "+"} ${n === 1 ? "message" : "messages"}`,
  searchedBackTo: (time: string) => `Searched back to ${time}`,
  searchOlder: "Search older messages",
  busy: "Searching…",
  noneYet: "No results yet",
  noneTitle: (query: string) => `No results for “${query}”`,
  noneText: "Check the spelling, or try fewer words.",
  noneFiltered: "No results match these filters.",
  withoutFilters: "Search without filters",
};
