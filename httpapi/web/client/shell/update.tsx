import { signal } from "@preact/signals";
import { Button } from "../parts/button";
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
let checkedAt = Date.now();
let serverVersion: string | undefined;

/** The names of a page's scripts and styles, which contain a hash of their content. */
const assetsOf = (html: string) => html.match(/\/assets\/(boot|main)-[\w.]+/g)?.join();
const ownAssets = assetsOf(document.head.innerHTML);

async function check() {
  checkedAt = Date.now();
  const newest = assetsOf(
    await fetch("/")
      .then((answer) => answer.text())
      .catch(() => ""),
  );
  if (!newest) return;
  isOutdated.value = newest !== ownAssets;
  const hasText = [...document.querySelectorAll("textarea")].some(({ value }) => value);
  const isBusy =
    hasText ||
    call.peek() ||
    recordings.peek() ||
    outbox.peek().length > 0 ||
    isSettings(route.peek()) ||
    document.querySelector("dialog[open] form");
  if (isOutdated.peek() && document.hidden && !isBusy) location.reload();
}

const checkIfDue = () => (isOutdated.peek() || Date.now() - checkedAt >= checkInterval) && void check();
document.addEventListener("visibilitychange", checkIfDue);
setInterval(checkIfDue, checkInterval);
onInitialData(({ version }) => {
  if (version !== (serverVersion ?? version)) void check();
  serverVersion = version;
});

export const UpdateBar = () =>
  isOutdated.value && (
    <div class={`${css.bar} ${css.permanent}`}>
      <p role="status">{text.trouble.newVersion}</p>
      <Button size="small" onClick={() => location.reload()}>
        {text.trouble.reload}
      </Button>
    </div>
  );
