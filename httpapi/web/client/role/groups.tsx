import { AtSign, Settings } from "lucide";
import { useState } from "preact/hooks";
import { Button, IconButton } from "../parts/button";
import { TextField } from "../parts/field";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import { openDialog } from "../parts/open";
import * as css from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { maxAliasName } from "../sdk/limits";
import { mentionGroups } from "../state/mention-group";
import { mayInCommunity } from "../state/permission";
import { text } from "../text";
import { command } from "../wire/connection";
import { Group } from "./group";
import { explainGroupName } from "./group-name";

/** The page with the groups of members who can be mentioned together. */
export function Groups({ communityId }: { communityId: string }) {
  const list = mentionGroups(communityId);
  const groups = list.value;
  const [error, setError] = useState("");
  const reload = () => list.reload();
  const openGroup = (id: string) => openDialog(Group, { id, communityId, onChange: reload });
  const create = async (event: SubmitEvent) => {
    event.preventDefault();
    const form = event.currentTarget as HTMLFormElement;
    const name = String(new FormData(form).get("group")).trim().replace(/^@/, "");
    setError("");
    try {
      const { id } = await command("alias.create", { communityId, name });
      form.reset();
      await reload();
      openGroup(id);
    } catch (reason) {
      setError(explainGroupName(reason));
    }
  };
  return (
    <>
      <p class={css.lead}>{text.member.groupsLead}</p>
      {mayInCommunity("CREATE_ALIAS_GROUP", communityId) && (
        <form class={css.section} onSubmit={create}>
          <TextField
            name="group"
            label={text.member.groupName}
            hint={text.member.groupHint}
            error={error}
            required
            maxLength={maxAliasName}
            autocomplete="off"
          />
          <div>
            <Button type="submit" kind="primary">
              {text.member.newGroup}
            </Button>
          </div>
        </form>
      )}
      <section class={css.section}>
        <LoadError of={list} />
        {groups?.length === 0 && <p class={css.none}>{text.member.noGroups}</p>}
        <Rows>
          {groups?.map(({ id, name, memberCount }) => (
            <Row key={id} start={<Icon of={AtSign} />} title={name} hint={text.member.memberCount(memberCount)}>
              <IconButton icon={Settings} label={text.channel.settingsOf(name)} onClick={() => openGroup(id)} />
            </Row>
          ))}
        </Rows>
      </section>
    </>
  );
}
