import { signal } from "@preact/signals";
import { on, onResync, read } from "../wire/connection";
import type { Failure } from "../wire/failure";
import type { RosterGroup, RosterRow } from "../wire/types";
import { setOnline } from "./presence";
import { keepUsers } from "./user";

const perPage = 50;
/** The most pages that stay in memory. Pages in sight always stay. */
const keptPages = 8;
/** The list is fetched again this long after a change, but only once in `betweenChanges`; both in ms. */
const delay = 300;
const betweenChanges = 3000;
/** The server closes connections that send too many requests. */
const betweenRequests = 150;
/**
 * In large communities the server does not report who comes online or goes offline, so the list is fetched regularly.
 */
const refreshEvery = 10_000;

/** The member list of a community, in the server's order. Only the pages in sight are loaded. */
export class Roster {
  /** The headings of the list, each with the number of members below it; undefined until they are loaded. */
  readonly groups = signal<readonly RosterGroup[] | undefined>(undefined);
  readonly subject = "members";

  private lastFailure = signal<Failure | undefined>(undefined);
  private pages = signal<ReadonlyMap<number, readonly RosterRow[]>>(new Map());
  /** The numbers of the pages that the user sees. */
  private inSight: number[] = [0];
  /** Pages that have to be fetched again. */
  private old = new Set<number>();
  private busy = false;
  private timer = 0;
  private refreshedAt = 0;
  private community: string;

  constructor(communityId: string) {
    this.community = communityId;
    void this.fill();
  }

  /** Why the last page has failed to load. The next refresh tries again. */
  get failure() {
    return this.lastFailure.value;
  }

  retry() {
    this.lastFailure.value = undefined;
    this.refresh();
  }

  /** The member at an index of the whole list, if the member is loaded. */
  at(place: number): RosterRow | undefined {
    return this.pages.value.get(Math.floor(place / perPage))?.[place % perPage];
  }

  /** Informs the list which members are in sight, by their indexes. It loads them, unless the user scrolls on before. */
  show(from: number, to: number) {
    const first = Math.floor(from / perPage);
    const last = Math.floor(Math.max(from, to - 1) / perPage);
    this.inSight = Array.from({ length: last - first + 1 }, (_, i) => first + i);
    void this.fill();
  }

  /** Fetches the members in sight again, once for many changes in a row. */
  refresh = () => {
    if (this.timer) return;
    const wait = Math.max(delay, this.refreshedAt + betweenChanges - Date.now());
    this.timer = setTimeout(() => {
      this.timer = 0;
      this.refreshedAt = Date.now();
      this.old = new Set([...this.pages.peek().keys(), ...this.inSight]);
      void this.fill();
    }, wait);
  };

  /** Loads the missing pages in sight, one after the other. Pages that the user has scrolled past are not loaded. */
  private async fill() {
    if (this.busy) return;
    this.busy = true;
    const next = () => this.inSight.find((page) => this.old.has(page) || !this.pages.peek().has(page));
    for (let page = next(); page !== undefined; page = next()) {
      if (!(await this.load(page))) break;
      await new Promise((resolve) => setTimeout(resolve, betweenRequests));
    }
    this.busy = false;
  }

  private async load(page: number): Promise<boolean> {
    const where = { communityId: this.community, offset: page * perPage, limit: perPage };
    const answer = await read("member.roster", where).catch((reason: Failure) => {
      this.lastFailure.value = reason;
    });
    if (!answer) return false;
    this.lastFailure.value = undefined;
    keepUsers(answer.rows.map(({ user }) => user));
    for (const { userId, online } of answer.rows) setOnline(userId, online);
    this.groups.value = answer.groups;
    this.old.delete(page);
    this.keep(page, answer.rows);
    return true;
  }

  /** Stores a page, and drops others if there are too many. */
  private keep(page: number, rows: readonly RosterRow[]) {
    const pages = new Map(this.pages.peek()).set(page, rows);
    for (const other of pages.keys())
      if (pages.size > keptPages && !this.inSight.includes(other) && other !== page) pages.delete(other);
    this.pages.value = pages;
  }

  /** Whether this is the list of a community. */
  about = (communityId: string) => communityId === this.community;
}

/** The list that the page shows. */
let open: Roster | undefined;

/** Keeps a list up to date until the returned function is called. */
export function follow(roster: Roster): () => void {
  open = roster;
  const timer = setInterval(() => document.hidden || roster.refresh(), refreshEvery);
  return () => {
    clearInterval(timer);
    if (open === roster) open = undefined;
  };
}

const changed = ({ communityId }: { communityId: string }) => {
  if (open?.about(communityId)) open.refresh();
};
on("roleAssigned", changed);
on("roleUnassigned", changed);
on("roleUpdated", changed);
on("roleDeleted", changed);
on("userKicked", changed);
on("userBanned", changed);
on("userOnline", () => open?.refresh());
on("userOffline", () => open?.refresh());
onResync(() => open?.refresh());
