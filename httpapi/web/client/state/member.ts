import { signal } from "@preact/signals";
import type { Failure } from "../sdk/failure";
import type { MemberWindow, Roster as Reply, RosterGroup, RosterRow } from "../sdk/types";
import { command, connectionState, notify, on } from "../wire/connection";
import { refusals } from "../wire/refusal";
import { keepMembers } from "./nickname";
import { setOnline } from "./presence";
import { isRefusal } from "./resource";

/** The first window fills a screen. After scrolling, it has the most rows that the server allows. */
const firstCount = 50;
const maxCount = 100;
/** A window begins at a multiple of this where it can, so that the server reads the same rows for many clients. */
const step = 25;
/** In ms. Scrolling must leave room for other requests. */
const betweenRequests = 150;
const retryDelay = 5000;

/** The member list of a community, in the server's order. The server sends the changes of a window around the rows in sight. */
export class Roster {
  readonly subject = "members";

  readonly #community: string;
  readonly #channel: string | undefined;
  readonly #shown = signal<Reply | undefined>(undefined);
  readonly #failure = signal<Failure | undefined>(undefined);
  #wanted = { offset: 0, count: firstCount };
  /** Whether `#wanted` still has to be sent to the server. */
  #isStale = true;
  #isBusy = false;
  #retryTimer = 0;

  constructor(communityId: string, channelId?: string) {
    this.#channel = channelId;
    this.#community = communityId;
  }

  /** The headings of the list, each with the number of members below it; undefined until they are loaded. */
  get groups() {
    return this.#shown.value?.groups;
  }

  get failure() {
    return this.#failure.value;
  }

  /** The member at an index of the whole list, if the member is in the window. */
  at(index: number): RosterRow | undefined {
    const shown = this.#shown.value;
    return shown?.rows[index - shown.offset];
  }

  /** Informs the list which members are in sight, by their indexes. `to` is the first index after them. */
  show(from: number, to: number) {
    const { offset, count } = this.#wanted;
    const end = Math.min(to, from + maxCount);
    if (from >= offset && end <= offset + count) return;
    const aligned = Math.max(0, Math.floor(from / step) - 1) * step;
    this.#wanted = { offset: Math.max(aligned, end - maxCount), count: maxCount };
    this.#reopen();
  }

  retry() {
    this.#failure.value = undefined;
    this.#reopen();
  }

  /** Keeps the list up to date while the page is visible, until the returned function is called. */
  follow(): () => void {
    followed = this;
    const close = () => notify("member.window", { communityId: this.#community, count: 0 });
    const onVisibility = () => (document.hidden ? close() : this.#reopen());
    document.addEventListener("visibilitychange", onVisibility);
    // A window ends with its websocket, even if the session is resumed.
    const unsubscribe = connectionState.subscribe(() => this.#reopen());
    return () => {
      unsubscribe();
      document.removeEventListener("visibilitychange", onVisibility);
      if (followed === this) followed = undefined;
      close();
    };
  }

  apply(change: MemberWindow) {
    const shown = this.#shown.peek();
    if (change.communityId !== this.#community || !shown) return;
    // The server closes the window like this when the user may no longer see the list. The reply says why.
    if (change.count === 0 && !change.groups) return this.#reopen();
    const rows = shown.rows.slice(0, change.count);
    for (const { index, from, count } of change.moved ?? [])
      for (const [i, row] of shown.rows.slice(from, from + count).entries()) rows[index + i] = row;
    for (const { index, row } of change.rows) rows[index] = row as RosterRow;
    keep(
      this.#community,
      change.rows.map(({ row }) => row as RosterRow),
    );
    this.#shown.value = { ...shown, rows, groups: (change.groups as RosterGroup[] | undefined) ?? shown.groups };
  }

  #reopen() {
    this.#isStale = true;
    void this.#sendWanted();
  }

  /** Sends one request at a time, so windows that the user has scrolled past are skipped. */
  async #sendWanted() {
    if (this.#isBusy) return;
    this.#isBusy = true;
    while (this.#isStale && followed === this && !document.hidden && connectionState.peek() === "online") {
      this.#isStale = false;
      clearTimeout(this.#retryTimer);
      await command("member.window", {
        communityId: this.#community,
        channelId: this.#channel,
        ...this.#wanted,
        compact: true,
      }).then(
        (reply) => this.#fill(reply as Reply),
        (failure: Failure) => this.#fail(failure),
      );
      await new Promise((resolve) => setTimeout(resolve, betweenRequests));
    }
    this.#isBusy = false;
  }

  #fill(reply: Reply) {
    keep(this.#community, reply.rows);
    this.#failure.value = undefined;
    this.#shown.value = reply;
  }

  #fail(failure: Failure) {
    if (connectionState.peek() !== "online") return; // the next connection opens the window
    const wait = refusals.waitAfter(failure);
    if (!wait) this.#failure.value = failure; // the connection bar explains a wait
    if (isRefusal(failure)) this.#shown.value = undefined;
    else this.#retryTimer = setTimeout(() => this.#reopen(), wait || retryDelay);
  }
}

function keep(communityId: string, rows: readonly RosterRow[]) {
  // lastSeen is null in a compact window.
  keepMembers(
    communityId,
    rows.map(({ user: { lastSeen: _, ...user }, ...row }) => ({ ...row, user })),
  );
  for (const { userId, online, availability } of rows) setOnline(userId, online, availability);
}

/** The list that the page shows. */
let followed: Roster | undefined;

on("memberWindow", (change) => followed?.apply(change));

const retryRefused = () => {
  if (followed?.failure && isRefusal(followed.failure)) followed.retry();
};
on("roleAssigned", retryRefused);
on("roleUpdated", retryRefused);
