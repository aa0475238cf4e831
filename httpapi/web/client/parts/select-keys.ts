/** The keys that change the value of a closed select. */
const choosingKey = /^(Arrow.+|Page.+|Home|End|\S)$/;

/** For a select that acts as soon as it changes: opens its list, so that browsing by keyboard chooses nothing. */
export function openInsteadOfChoosing(event: KeyboardEvent) {
  const select = event.currentTarget as HTMLSelectElement;
  if (!select.showPicker || event.ctrlKey || event.metaKey || event.altKey || !choosingKey.test(event.key)) return;
  event.preventDefault();
  select.showPicker();
}
