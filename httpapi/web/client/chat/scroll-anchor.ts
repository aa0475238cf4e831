import type { Reading } from "../state/reading";
import type { ReadingPosition } from "../state/reading-position";

/** The user is at the end if he is closer to it than this, in pixels. */
const endDistance = 40;
/** Room for the line "New" above the first unseen message, in pixels. */
const newLineRoom = 48;
/** The anchor remembers this many rows in view, because the first one may be deleted. */
const maxAnchors = 4;

/**
 * The part of a row that must not move: its text. The name above the text may appear or disappear with the row before.
 */
const fixedPartOf = (row: Element) => row.querySelector("[data-anchor]") ?? row;

/**
 * Keeps the messages in view at their place while rows are added, removed or change their height. It remembers where
 * some rows stand on the screen. When they have moved, it scrolls by the difference before the browser paints.
 */
export class ScrollAnchor {
  /** Whether the last row is the newest message. Then the view stays at the end when new messages arrive. */
  private endsWithNewest = true;
  /** Whether the user has scrolled to the end. */
  atBottom = true;
  /** Whether the view has had rows. Before that there is no position to keep. */
  hasPosition = false;

  /** Some rows in view, each with the element that must not move and its distance from the top of the screen. */
  private anchors: { fixedPart: Element; row: HTMLElement; offset: number }[] = [];
  /** The scroll position after the last update. */
  private lastScrollTop = 0;
  private readonly observer: ResizeObserver;
  private readonly view: HTMLElement;
  private readonly content: HTMLElement;
  private readonly reading: Reading;

  constructor(view: HTMLElement, content: HTMLElement, reading: Reading) {
    this.reading = reading;
    this.view = view;
    this.content = content;
    this.observer = new ResizeObserver(() => this.update());
    this.observer.observe(content); // pictures load, text wraps
    this.observer.observe(view); // a phone's keyboard opens
  }

  stop() {
    this.observer.disconnect();
  }

  /** The first message in view, and where it stands. */
  get position(): ReadingPosition | undefined {
    if (this.anchors.length === 0) this.chooseAnchors(); // the end needs none
    const row = this.anchors[0]?.row;
    const messageId = row?.dataset.message;
    if (!row || !messageId) return undefined;
    return { messageId, offset: row.getBoundingClientRect().top - this.view.getBoundingClientRect().top };
  }

  /** Call it when the user scrolls, and before rows change, because the browser may report the scrolling only later. */
  noteScroll() {
    if (this.hasPosition && this.view.scrollTop !== this.lastScrollTop) this.update();
  }

  /** Accepts how far the user has scrolled, and undoes every other movement of the rows in view. */
  private update() {
    const { scrollTop, scrollHeight, clientHeight } = this.view;
    const scrolled = scrollTop - this.lastScrollTop;
    // If rows were removed, the browser itself scrolls up to the new end.
    const scrolledByBrowser = scrolled < 0 && scrollHeight - scrollTop - clientHeight < 1;
    if (scrolled !== 0 && !scrolledByBrowser) {
      for (const entry of this.anchors) entry.offset -= scrolled;
      this.atBottom = false;
      this.reading.hasStopped.value = false;
    }
    this.restore();
    if (scrolled !== 0) this.rememberPosition();
  }

  /** Remembers the scroll position and the rows in view. */
  private rememberPosition() {
    const { scrollTop, scrollHeight, clientHeight } = this.view;
    this.lastScrollTop = scrollTop;
    this.atBottom = scrollHeight - scrollTop - clientHeight < endDistance;
    if (this.atBottom && this.endsWithNewest && this.endHidesUnseen()) this.reading.skipToEnd();
    this.chooseAnchors();
  }

  private rowOf(messageId?: string) {
    return messageId ? this.content.querySelector<HTMLElement>(`[data-message="${CSS.escape(messageId)}"]`) : null;
  }

  /** Whether the first unseen message is above the view when that is at the end. */
  private endHidesUnseen(): boolean {
    const top = this.rowOf(this.reading.firstUnseen.peek())?.getBoundingClientRect().top;
    return top !== undefined && this.content.getBoundingClientRect().bottom - top > this.view.clientHeight;
  }

  private stopAtUnseen() {
    if (this.scrollTo(this.reading.firstUnseen.peek(), newLineRoom)) this.reading.hasStopped.value = true;
  }

  /** Chooses the rows in view that must not move. */
  private chooseAnchors() {
    const top = this.view.getBoundingClientRect().top;
    const all = this.content.children as HTMLCollectionOf<HTMLElement>;
    // A binary search finds the first row in view.
    let from = 0;
    let to = all.length - 1;
    while (from < to) {
      const middle = (from + to) >> 1;
      if ((all[middle]?.getBoundingClientRect().bottom ?? 0) <= top) from = middle + 1;
      else to = middle;
    }
    this.anchors = [];
    /** The first message, if its text begins above the view. */
    let cutOff: (typeof this.anchors)[number] | undefined;
    for (let row = all[from]; row && this.anchors.length < maxAnchors; row = all[++from]) {
      if (!row.dataset.message || "private" in row.dataset) continue; // dates and private answers may disappear
      const fixedPart = fixedPartOf(row);
      const anchor = { row, fixedPart, offset: fixedPart.getBoundingClientRect().top };
      // A message that is cut off is no anchor if there are others: a picture in it may load and push them down.
      if (anchor.offset < top && !cutOff) cutOff = anchor;
      else if (anchor.offset < top + this.view.clientHeight || !cutOff) this.anchors.push(anchor);
      else break;
    }
    if (this.anchors.length === 0 && cutOff) this.anchors.push(cutOff);
  }

  /** Call it after rows have changed. `reachesEnd` says whether the last row is the newest message. */
  rowsChanged(reachesEnd: boolean) {
    const endIsNew = this.hasPosition && reachesEnd && !this.endsWithNewest;
    const losesEnd = this.atBottom && this.endsWithNewest && !reachesEnd;
    this.endsWithNewest = reachesEnd;
    if (losesEnd) this.stopAtUnseen();
    if (endIsNew) this.atBottom = false; // the user was at the last loaded row, not at the newest message
    this.restore();
    const { scrollTop, scrollHeight, clientHeight } = this.view;
    if (endIsNew) this.atBottom = scrollHeight - scrollTop - clientHeight < endDistance;
  }

  /** Scrolls so that the rows in view are where they were. */
  private restore() {
    if (this.content.children.length === 0) return;
    this.hasPosition = true;
    if (this.atBottom && this.endsWithNewest)
      return this.endHidesUnseen() ? this.stopAtUnseen() : this.scrollToBottom();
    const entry = this.anchors.find(({ row }) => row.isConnected);
    if (!entry) return this.chooseAnchors();
    if (!entry.fixedPart.isConnected) entry.fixedPart = fixedPartOf(entry.row);
    const moved = entry.fixedPart.getBoundingClientRect().top - entry.offset;
    if (Math.abs(moved) >= 0.5) this.view.scrollTop += moved;
    this.lastScrollTop = this.view.scrollTop;
  }

  scrollToBottom() {
    this.atBottom = true;
    this.view.scrollTop = this.view.scrollHeight;
    this.lastScrollTop = this.view.scrollTop;
    this.anchors = [];
  }

  /** Scrolls a message to a distance from the top. Returns its row, or undefined if it has none. */
  scrollTo(messageId: string | undefined, offset = this.view.clientHeight / 4): HTMLElement | undefined {
    const row = this.rowOf(messageId);
    if (!row) return undefined;
    const top = this.view.getBoundingClientRect().top;
    this.hasPosition = true;
    this.view.scrollTop += row.getBoundingClientRect().top - top - offset;
    this.rememberPosition();
    return row;
  }
}
