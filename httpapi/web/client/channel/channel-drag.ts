import { followDrags, type Slot } from "../parts/drag";
import { toastFailure } from "../parts/toast";
import type { Category, Channel } from "../sdk/types";
import { categoriesIn, channelGroupsIn } from "../state/category";
import { channelOf } from "../state/channel";
import { move } from "./move";
import { isAt, isChannel, type Place } from "./place";

// The sidebar and the page of settings mark their elements alike: data-category has the id of a category, or is empty for
// the channels without one. In it are the heading, with data-heading, and the rows, whose data-channel has their id.

/** Lets the user drag channels and categories by the elements that match `grips`. Returns a function that ends this. */
export const followChannelDrags = (list: HTMLElement, communityId: string, grips = "[data-channel], [data-heading]") =>
  followDrags<Place>(list, (target) => {
    const section = target.closest<HTMLElement>("[data-category]");
    if (!section || !target.closest(grips) || target.closest("[data-user]")) return undefined;
    const row = target.closest<HTMLElement>("[data-channel]");
    const item = row
      ? channelOf(row.dataset.channel ?? "")
      : categoriesIn(communityId).value?.find(({ id }) => id === section.dataset.category);
    if (!item) return undefined;
    return {
      row: row ?? section,
      slotsAt: (y) => (isChannel(item) ? slotsOfChannel(list, item, y) : slotsOfCategory(list, item)),
      drop: (place) => isAt(item, place, channelGroupsIn(communityId)) || move(item, place).catch(toastFailure),
    };
  });

const all = (parent: Element, selector: string) => [...parent.querySelectorAll<HTMLElement>(selector)];

/** The places for a channel in the category at a height of the window. */
function slotsOfChannel(list: Element, channel: Channel, y: number): Slot<Place>[] {
  const sections = all(list, "[data-category]");
  const section = sections.filter((element) => element.getBoundingClientRect().top <= y).at(-1) ?? sections[0];
  if (!section) return [];
  const categoryId = section.dataset.category || undefined;
  const rows = all(list, `[data-category="${categoryId ?? ""}"] [data-channel]`);
  const sameType = rows.filter(({ dataset }) => channelOf(dataset.channel ?? "")?.type === channel.type);
  const slots = sameType
    .filter(({ dataset }) => dataset.channel !== channel.id)
    .map(
      (element): Slot<Place> => ({ element, edge: "top", value: { categoryId, beforeId: element.dataset.channel } }),
    );
  const last = channel.type === "VOICE" ? rows.at(-1) : sameType.at(-1);
  const end = last ?? section.querySelector("[data-heading]");
  return [...slots, { element: end ?? section, edge: end ? "bottom" : "top", value: { categoryId } }];
}

function slotsOfCategory(list: Element, category: Category): Slot<Place>[] {
  const sections = all(list, '[data-category]:not([data-category=""])');
  const slots = sections
    .filter(({ dataset }) => dataset.category !== category.id)
    .map((element): Slot<Place> => ({ element, edge: "top", value: { beforeId: element.dataset.category } }));
  const last = sections.at(-1);
  return last ? [...slots, { element: last, edge: "bottom", value: {} }] : slots;
}
