import { useState } from "preact/hooks";
import { Avatar } from "../parts/avatar";
import { BotTag } from "../parts/bot-tag";
import { Dialog, SubmitActions } from "../parts/dialog";
import { Form } from "../parts/form";
import { LoadError } from "../parts/load-error";
import * as page from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { SelectField } from "../parts/select";
import { toast } from "../parts/toast";
import { useRead } from "../parts/use-load";
import { PermissionRow } from "../role/permission";
import { type PermissionEntry, permissions } from "../role/permissions";
import type { BotOffer } from "../sdk/types";
import { communities } from "../state/community";
import { mayGrant, mayInCommunity, permissionsKnown } from "../state/permission";
import { isRefusal } from "../state/resource";
import { lastCommunity } from "../state/route";
import { nameOf } from "../state/user";
import { text } from "../text";
import { explain } from "../text/failure";
import { command } from "../wire/connection";
import * as css from "./add-bot.module.css";
import type { BotLink } from "./bot-link";
import { grantReach, noReach, ReachFields } from "./bot-reach";

interface Props {
  link: BotLink;
  /** Without it, the user chooses a community. */
  communityId?: string;
  onAdd: () => void;
  onClose: () => void;
}

/** The dialog that adds a bot to a community with the permissions that the user chooses. */
export function AddBot({ link, ...rest }: Props) {
  const offer = useRead("bots", "bot.offer", link);
  const { value, failure } = offer;
  return (
    <Dialog title={value ? text.bot.addTitle(nameOf(value.user)) : text.bot.add} onClose={rest.onClose}>
      {value ? (
        <OfferForm offer={value} {...rest} />
      ) : failure && isRefusal(failure) ? (
        <p role="alert">{explain(failure)}</p>
      ) : (
        <LoadError of={offer} />
      )}
    </Dialog>
  );
}

function OfferForm({ offer, communityId: fixed, onAdd, onClose }: Omit<Props, "link"> & { offer: BotOffer }) {
  const [chosen, setChosen] = useState(lastCommunity());
  const [switched, setSwitched] = useState<Record<string, boolean>>({});
  const [reach, setReach] = useState(noReach);
  const own = communities.value ?? [];
  const communityId = fixed ?? (own.find(({ id }) => id === chosen) ?? own[0])?.id;
  if (!communityId) return <p>{communities.value ? text.bot.noCommunity : text.common.loading}</p>;

  const groups = permissions();
  const all = groups.flatMap(({ entries }) => entries);
  const isRequested = (entry: PermissionEntry) => entry.actions.some((action) => offer.actions.includes(action));
  const isOn = (entry: PermissionEntry) => mayGrant(entry, communityId) && (switched[entry.key] ?? isRequested(entry));
  // Only whole, listed permissions are given, so that the bot gets exactly what the switches show.
  const actions = new Set(all.filter(isOn).flatMap((entry) => entry.actions));
  const mayAdd = mayInCommunity("UPDATE_COMMUNITY", communityId);
  const section = (name: string, entries: PermissionEntry[]) =>
    entries.length > 0 && (
      <section key={name} class={css.group}>
        <h3>{name}</h3>
        <Rows>
          {entries.map((entry) => (
            <PermissionRow
              key={entry.key}
              entry={entry}
              actions={actions}
              changed={false}
              disabled={false}
              reason={mayGrant(entry, communityId) ? undefined : text.role.notHeld}
              onChange={(on) => setSwitched({ ...switched, [entry.key]: on })}
            />
          ))}
        </Rows>
      </section>
    );
  const add = async () => {
    const bot = await command("bot.add", { communityId, botId: offer.user.id, actions: [...actions] });
    toast(text.bot.added(nameOf(offer.user)));
    await grantReach(communityId, bot, reach);
    onAdd();
    onClose();
  };
  return (
    <Form submit={add}>
      {({ busy }) => (
        <>
          <Rows>
            <Row
              start={<Avatar user={offer.user} />}
              title={nameOf(offer.user)}
              hint={text.bot.ownedBy(`${nameOf(offer.owner)} (@${offer.owner.username})`)}
            >
              <BotTag of={offer.user} />
            </Row>
          </Rows>
          {offer.user.bio && (
            <p class={page.quote} dir="auto">
              {offer.user.bio}
            </p>
          )}
          {!fixed && (
            <SelectField
              label={text.bot.community}
              options={own.map(({ id, name }) => ({ value: id, name }))}
              value={communityId}
              onChange={(id) => {
                setChosen(id);
                setReach(noReach);
              }}
            />
          )}
          {mayAdd ? (
            <>
              <p class={page.lead}>{text.bot.addNote}</p>
              <ReachFields communityId={communityId} reach={reach} onChange={setReach} />
              {section(text.bot.requested, all.filter(isRequested))}
              <details class={css.more}>
                <summary>{text.bot.morePermissions}</summary>
                {groups.map(({ name, entries }) =>
                  section(
                    name,
                    entries.filter((entry) => !isRequested(entry)),
                  ),
                )}
              </details>
            </>
          ) : (
            permissionsKnown(communityId) && <p class={page.error}>{text.bot.mayNotAdd}</p>
          )}
          <SubmitActions label={text.bot.add} disabled={busy || !mayAdd} onCancel={onClose} />
        </>
      )}
    </Form>
  );
}
