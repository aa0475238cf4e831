import { signal } from "@preact/signals";
import { TriangleAlert, X } from "lucide";
import { useEffect } from "preact/hooks";
import { Button, IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { useRead } from "../parts/use-load";
import * as css from "../settings/bar.module.css";
import { go } from "../state/route";
import { text } from "../text";
import type { StorageHealth } from "../wire/types";

const checkInterval = 600_000;

/** The warning that the owner has closed. It returns with the next page load. */
const dismissed = signal("");

function mostUrgentWarning({ lowDisks, ownership, keptOrphans }: StorageHealth) {
  if (lowDisks.length > 0) return text.instance.lowDisk;
  if (ownership === "FOREIGN") return text.instance.foreignStorage;
  return keptOrphans > 0 ? text.instance.keptOrphans(keptOrphans) : "";
}

/** Leads a server owner to the warnings in the overview, which they may not open for months. */
export function StorageBar() {
  const health = useRead("statistics", "storage.health", {});
  useEffect(() => {
    const timer = setInterval(() => health.retry(), checkInterval);
    return () => clearInterval(timer);
  }, [health]);
  const warning = health.value && mostUrgentWarning(health.value);
  if (!warning || warning === dismissed.value) return null;
  const dismiss = () => {
    dismissed.value = warning;
  };
  return (
    <div class={css.bar}>
      <Icon of={TriangleAlert} />
      <p role="status">{warning}</p>
      <Button size="small" onClick={() => go("/instance/overview")}>
        {text.instance.viewDetails}
      </Button>
      <IconButton icon={X} label={text.common.close} onClick={dismiss} />
    </div>
  );
}
