import type { Slot } from "../parts/drag";
import { followDrags } from "../parts/drag";
import { toastFailure } from "../parts/toast";
import type { Listed } from "../state/community-order";
import { arrange, communityOrder, movedTo } from "../state/community-order";

interface Place {
  index: number;
  folder: string;
}

const rows = "[data-community], [data-folder]";

/** Lets the user drag communities and folders. Returns a function that ends this. */
export const followCommunityDrags = (scroller: HTMLElement) =>
  followDrags<Place>(scroller, (target) => {
    const row = target.closest<HTMLElement>(rows);
    if (!row) return undefined;
    const all = communityOrder.peek();
    const isIn =
      ({ dataset }: HTMLElement) =>
      (one: Listed) =>
        one.communityId === dataset.community || one.folder === dataset.folder;
    const slots = [...scroller.querySelectorAll<HTMLElement>(rows)].flatMap((element): Slot<Place>[] => {
      const [index, { folder }] = [all.findIndex(isIn(element)), element.dataset];
      const before: Slot<Place> = {
        element,
        edge: "top",
        value: { index, folder: folder ? "" : (all[index]?.folder ?? "") },
      };
      const last = element.lastElementChild;
      return folder && last
        ? [before, { element: last, edge: "bottom", value: { index: all.findLastIndex(isIn(element)) + 1, folder } }]
        : [before];
    });
    slots.push({
      element: scroller.lastElementChild ?? scroller,
      edge: "top",
      value: { index: all.length, folder: "" },
    });
    const ids = all.filter(isIn(row)).map(({ communityId }) => communityId);
    return {
      row,
      slotsAt: (y) => {
        if (row.dataset.folder) return slots.filter(({ value }) => !value.folder);
        const isOver = (element: Element) =>
          y > element.getBoundingClientRect().top + 6 && y < element.getBoundingClientRect().bottom;
        const into = [...scroller.querySelectorAll<HTMLElement>("[data-folder]")].find(isOver)?.dataset.folder ?? "";
        return slots.filter(({ value }) => value.folder === into);
      },
      drop: ({ index, folder }) => arrange(movedTo(all, ids, index, row.dataset.folder ?? folder)).catch(toastFailure),
    };
  });
