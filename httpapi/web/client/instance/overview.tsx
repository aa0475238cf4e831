import { Activity } from "lucide";
import type { ComponentChildren } from "preact";
import { Button } from "../parts/button";
import { LoadError } from "../parts/load-error";
import { Tile } from "../parts/tile";
import { useLoad, useRead } from "../parts/use-load";
import type { InstanceStorage } from "../sdk/types";
import { Heading } from "../settings/heading";
import { PageHead, Table } from "../settings/table";
import * as table from "../settings/table.module.css";
import { instance, me } from "../state/me";
import { isServerOwner, mayOnServer } from "../state/permission";
import { go } from "../state/route";
import { text } from "../text";
import { formatDuration } from "../text/duration";
import { bytes, number, percent } from "../text/format";
import { read } from "../wire/connection";
import { AddressWarning } from "./address-warning";
import { Doctor } from "./doctor";
import { FirstContactsOffer } from "./first-contacts";
import * as css from "./overview.module.css";
import { Shares } from "./shares";
import { StorageWarnings } from "./storage-warnings";

/** The page with the numbers of users, messages and files, and the load of the server. */
export function Overview() {
  const figures = useLoad("statistics", "", () =>
    Promise.all([read("instance.stats", {}), read("storage.instance", {})]),
  );
  const [stats, storage] = figures.value ?? [];
  return (
    <>
      <PageHead title={instance.value?.name ?? ""} note={location.host}>
        {mayOnServer("READ_INSTANCE_SETTINGS") && (
          <Button icon={Activity} onClick={() => go("/instance/console")}>
            {text.console.watch}
          </Button>
        )}
      </PageHead>
      {isServerOwner(me.value) && <StorageWarnings />}
      {isServerOwner(me.value) && <AddressWarning />}
      {isServerOwner(me.value) && <FirstContactsOffer />}
      <LoadError of={figures} />
      {stats && storage && (
        <div class={css.cards}>
          <Card title={text.instance.users} value={number(stats.totalUsers)} href="/instance/users">
            {text.instance.bannedCount(stats.bannedUsers)}
          </Card>
          <Card title={text.instance.messages} value={number(stats.totalMessages)}>
            {text.instance.channelCount(stats.totalChannels)}
          </Card>
          <Card title={text.instance.storage} value={bytes(storage.totalStorageUsedBytes)} href="/instance/storage">
            {text.instance.free(bytes(storage.server.diskFreeBytes))}
          </Card>
          <Card title={text.instance.running} value={formatUptime(storage.server.uptime)}>
            <bdi translate={false}>{storage.server.hostname}</bdi>
          </Card>
        </div>
      )}
      {isServerOwner(me.value) && <Doctor />}
      <div class={css.halves}>
        {storage && <Machine storage={storage} />}
        {mayOnServer("READ_ALL_COMMUNITIES") && <Newest />}
      </div>
    </>
  );
}

interface CardProps {
  title: string;
  value: string;
  href?: string;
  children: ComponentChildren;
}

function Card({ title, value, href, children }: CardProps) {
  const inside = (
    <>
      <h2>{title}</h2>
      <p class={css.value}>{value}</p>
      <p>{children}</p>
    </>
  );
  return href ? (
    <a class={css.card} href={href}>
      {inside}
    </a>
  ) : (
    <section class={css.card}>{inside}</section>
  );
}

function Machine({ storage: { server, storageByType, totalStorageUsedBytes } }: { storage: InstanceStorage }) {
  const [load = 0] = server.loadAverage;
  return (
    <section>
      <Heading>{text.instance.machine}</Heading>
      <div class={css.gauges}>
        <Gauge name={text.instance.processor} share={load / server.cpuCores} />
        <Gauge name={text.instance.memory} share={server.memoryUsedPercent / 100} />
        <Gauge name={text.instance.disk} share={server.diskUsedPercent / 100} />
      </div>
      {totalStorageUsedBytes > 0 && (
        <>
          <Heading>{text.instance.filesTitle}</Heading>
          <Shares types={storageByType} whole={totalStorageUsedBytes} />
        </>
      )}
    </section>
  );
}

/** A ring that shows a share from 0 to 1. */
const Gauge = ({ name, share }: { name: string; share: number }) => (
  <p>
    <svg viewBox="0 0 36 36" aria-hidden="true">
      <circle cx="18" cy="18" r="15" />
      <circle
        class={share > 0.9 ? css.full : css.share}
        cx="18"
        cy="18"
        r="15"
        pathLength={100}
        stroke-dasharray={`${100 * Math.min(1, share)} 100`}
        transform="rotate(-90 18 18)"
      />
    </svg>
    <b>{name}</b>
    <small>{percent(Math.min(1, share))}</small>
  </p>
);

/** The page lists this many communities. */
const maxCommunities = 8;

function Newest() {
  const newest = useRead("communities", "community.pages", { limit: maxCommunities });
  return (
    <section>
      <Heading>
        <a href="/instance/communities">{text.instance.communities}</a>
      </Heading>
      <Table rows={newest.value?.communities} source={newest} none={text.instance.noCommunities}>
        {(community) => (
          <div key={community.id} class={`${table.row} ${css.community}`}>
            <Tile community={{ ...community, avatar: null }} size="small" />
            <span class={table.name}>
              <b>{community.name}</b>
            </span>
            <span>{text.instance.memberCount(community.memberCount)}</span>
          </div>
        )}
      </Table>
    </section>
  );
}

/** Rounds down to whole minutes, hours or, from two days on, days. */
function formatUptime(seconds: number) {
  const unit = seconds >= 2 * 86_400 ? 86_400 : seconds >= 3600 ? 3600 : 60;
  return formatDuration(Math.floor(seconds / unit) * unit);
}
