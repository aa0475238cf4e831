import { signal } from "@preact/signals";
import { build, cacheClient, markCacheOutdated } from "../offline/client-cache";
import { Button } from "../parts/button";
import { newVersionNote } from "../parts/on-demand";
import * as css from "../settings/bar.module.css";
import { call } from "../state/call";
import { recordings } from "../state/capture";
import { onInitialData } from "../state/initial-data";
import { outbox } from "../state/outbox";
import { isSettings, route } from "../state/route";
import { text } from "../text";

// An installed app can stay open for weeks. When the server has another client, the page reloads while no one looks.

const isOutdated = signal(false);
const checkInterval = 3_600_000;
const retryDelay = 30_000;
let checkedAt = 0;
let serverVersion: string | undefined;

async function check() {
  checkedAt = Date.now();
  const page = await fetch("/", { signal: AbortSignal.timeout(retryDelay) }).catch(() => undefined);
  const html = await page
    ?.clone()
    .text()
    .catch(() => "");
  // Every version has this script, and the error page of a proxy doesn't.
  if (!page || !html?.includes("/assets/boot-")) {
    checkedAt = 0;
    return;
  }
  isOutdated.value = !html.includes(`data-build="${build}"`);
  await (isOutdated.peek() ? markCacheOutdated() : cacheClient(page)).catch(() => undefined); // the cache is optional
  const hasText = [...document.querySelectorAll("textarea")].some(({ value }) => value);
  const isBusy =
    hasText ||
    call.peek() ||
    recordings.peek() ||
    outbox.peek().length > 0 ||
    isSettings(route.peek()) ||
    document.querySelector("dialog[open] form");
  const isNewPage = performance.now() < retryDelay; // nodes with different clients must not cause a loop
  if (isOutdated.peek() && document.hidden && !isBusy && !isNewPage) location.reload();
}

const checkIfDue = () => Date.now() - checkedAt >= checkInterval && void check();
document.addEventListener("visibilitychange", () => (isOutdated.peek() ? void check() : checkIfDue()));
setInterval(checkIfDue, retryDelay); // also without a connection, which a cached client may be too old to get
onInitialData(({ version }) => {
  if (version !== serverVersion) void check();
  serverVersion = version;
});

export const UpdateBar = () =>
  isOutdated.value && (
    <div class={`${css.bar} ${css.permanent}`}>
      <p role="status">{newVersionNote()}</p>
      <Button size="small" onClick={() => location.reload()}>
        {text.trouble.reload}
      </Button>
    </div>
  );
