import { useState } from "preact/hooks";
import { openConfirm } from "../parts/confirm";
import { CopyField } from "../parts/copy-field";
import { HelpLink } from "../parts/help-link";
import * as page from "../parts/page.module.css";
import { Rows } from "../parts/rows";
import { SelectField } from "../parts/select";
import { SwitchRow } from "../parts/switch";
import { useLoad, useRead } from "../parts/use-load";
import type { Channel, PublicationStatus, PublishChannel } from "../sdk/types";
import { languageOptions } from "../settings/language-options";
import { communityOf } from "../state/community";
import { isPublished } from "../state/permission";
import { pathOf } from "../state/route";
import { language, text } from "../text";
import { explain } from "../text/failure";
import { command, read } from "../wire/connection";

/** The tab that publishes a channel on the web. A change applies at once. */
export function PublicationSettings({ channel }: { channel: Channel }) {
  const { id, publication } = channel;
  const words = text.publication;
  const server = useRead("settings", "instance.public", {}).value;
  const isOff = server && !server.allowsPublishing;
  const loaded = useLoad("settings", JSON.stringify([id, publication]), () => read("publication.status", { id }));
  const status = isPublished(channel) && !isOff ? loaded.value : undefined;
  // Each new object renders the switches again, which resets one whose change was refused or canceled.
  const [{ error }, setOutcome] = useState<{ error?: string }>({});
  const change = (fields: Omit<PublishChannel, "id">) =>
    command("publication.set", { id, ...fields }).then(
      () => setOutcome({}),
      (failure) => setOutcome({ error: explain(failure) }),
    );
  const confirm = (title: string, note: string, button: string, action: () => Promise<unknown>) => {
    setOutcome({});
    openConfirm({ title, note, button, action });
  };
  const publish = () => change(communityOf(channel.communityId)?.language ? {} : { language });
  const unpublish = () =>
    confirm(words.stopTitle, words.stopNote, words.stopButton, () => command("publication.delete", { id }));
  const publishEarlier = () =>
    confirm(words.earlierTitle, words.earlierNote, words.earlierButton, () => change({ includesEarlier: true }));
  const exclude = (fields: Omit<PublishChannel, "id">) =>
    confirm(words.offlineTitle, words.excludeNote, words.offlineButton, () => change(fields));
  return (
    <div class={page.form}>
      <Rows>
        <SwitchRow
          label={words.publish}
          hint={words.publishHint}
          checked={!!publication}
          disabled={isOff && !publication}
          onChange={(isOn) => (isOn ? publish() : unpublish())}
        />
      </Rows>
      {isOff && <p class={page.note}>{words.notAllowed}</p>}
      {publication && !isPublished(channel) && <p class={page.note}>{words.paused}</p>}
      {error && (
        <p class={page.error} role="alert">
          {error}
        </p>
      )}
      {publication && (
        <>
          <CopyField label={words.address} value={location.origin + pathOf.publicChannel(id)} />
          {!!status?.posts && <p class={page.note}>{describePosts(status)}</p>}
          <Rows>
            <SwitchRow
              label={words.invites}
              hint={`${words.invitesHint} ${status && publication.inviteId ? describeJoining(status) : ""}`}
              checked={!!publication.inviteId}
              onChange={(invitesVisitors) => change({ invitesVisitors })}
            />
            <SwitchRow
              label={words.earlier}
              hint={words.earlierHint}
              checked={publication.includesEarlier}
              onChange={(isOn) => (isOn ? publishEarlier() : exclude({ includesEarlier: false }))}
            />
            <SwitchRow
              label={words.bots}
              hint={words.botsHint}
              checked={publication.includesBots}
              onChange={(includesBots) => (includesBots ? change : exclude)({ includesBots })}
            />
            {channel.forum && (
              <SwitchRow
                label={words.guidelines}
                checked={!!publication.showsGuidelines}
                onChange={(showsGuidelines) => change({ showsGuidelines })}
              />
            )}
          </Rows>
          <SelectField
            label={words.language}
            value={publication.language}
            options={languageOptions(publication.language)}
            onChange={(code) => change({ language: code })}
          />
        </>
      )}
      <HelpLink to="moderators/publish" />
    </div>
  );
}

function describePosts(status: PublicationStatus): string {
  const words = text.publication;
  const reasons = (["earlierPosts", "awaitingArrival", "awaitingConsent"] as const).filter((key) => status[key] > 0);
  return [
    words.publicPosts({ published: status.publicPosts, count: status.posts }),
    ...reasons.map((key) => words[key](status[key])),
  ].join(" ");
}

function describeJoining({ admitsVisitors, visitorsPerDay, visitorsToday }: PublicationStatus): string {
  const words = text.publication;
  if (admitsVisitors && !visitorsPerDay) return words.noVisitorLimit;
  return `${admitsVisitors ? "" : words.admitsNoOne} ${visitorsPerDay ? words.visitorsToday({ accounts: visitorsToday, limit: visitorsPerDay }) : ""}`;
}
