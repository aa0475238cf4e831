import { cachedLanguageKey, language } from "../text";
import { remember } from "../wire/memory";
import { cacheStorage } from "../wire/secure";

// The files with which worker.ts opens the client when the server doesn't answer. It knows the names in this file.

/** A hash of all files of this client. */
export const build = document.documentElement.dataset.build ?? "";

const openCache = () => cacheStorage?.open("offline");
const pagePath = "/offline";

/** Stores the page of this client and the files that it has loaded, in place of another client's. */
export async function cacheClient(page: Response) {
  const cache = await openCache();
  if (!cache) return;
  const loaded = performance.getEntriesByType("resource").map(({ name }) => name);
  const linked = (await page.clone().text()).match(/href="[^"]+"/g); // the import map also has what nobody has opened
  const paths = new Set([linked, ...loaded].join().match(/\/assets\/[\w.-]+\.(js|css|woff2)/g));
  const cached = (await cache.keys()).map(({ url }) => new URL(url).pathname);
  await cache.addAll([...paths].filter((path) => !cached.includes(path))); // from the browser's HTTP cache
  await cache.put(pagePath, page); // only now, so that a page always has its files
  remember(cachedLanguageKey, language);
  for (const path of cached) if (path !== pagePath && !paths.has(path)) await cache.delete(path);
}

/** Makes the worker wait longer for the server. On a slow network, each reload would bring the old client back. */
export const markCacheOutdated = async () => (await openCache())?.put("/outdated", new Response());
