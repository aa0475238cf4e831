import { useState } from "preact/hooks";
import { DiscordTemplateField } from "../community/discord-template";
import type { Template } from "../community/template";
import { newCommunity, TemplateCards } from "../community/template";
import { TrashedCommunities } from "../community/trash";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { Form, type Values } from "../parts/form";
import { Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import type { Failure } from "../sdk/failure";
import { maxCommunityName } from "../sdk/limits";
import { createCommunity } from "../state/community";
import { inviteIn } from "../state/invite-link";
import { mayOnServer } from "../state/permission";
import { go, pathOf } from "../state/route";
import { text } from "../text";
import { rest } from "../wire/rest";

/** The server gets only the code in an invite link, so it has no limit for the link. */
const maxLinkLength = 500;

/** The dialog that joins a community by an invite, or creates one if the user may. */
export function AddCommunity({ onClose }: { onClose: () => void }) {
  const open = (path: string) => {
    onClose();
    go(path);
  };
  return (
    <Dialog title={text.chat.addCommunity} onClose={onClose}>
      <JoinForm open={open} />
      {mayOnServer("CREATE_COMMUNITY") && <CreateForm open={open} />}
      <TrashedCommunities onRestored={onClose} />
    </Dialog>
  );
}

interface FormProps {
  open: (path: string) => void;
}

/** Leads to the page of an invite, which shows the community before the user joins it. */
function JoinForm({ open }: FormProps) {
  const [problem, setProblem] = useState<string>();
  const submit = async ({ link = "" }: Values) => {
    const invite = inviteIn(link);
    setProblem(invite ? undefined : text.community.notAnInvite);
    if (!invite) return;
    const code = encodeURIComponent(invite.code);
    // A server can have several addresses, so it is asked even if the link has another host.
    await rest("GET", `/api/invite/public/${code}`).then(
      () => open(`/join/${code}`),
      (failure: Failure) => {
        if (failure.status !== 404) throw failure;
        setProblem(
          invite.host && invite.host !== location.host ? text.community.foreignInvite : text.community.unknownInvite,
        );
      },
    );
  };
  return (
    <Form submit={submit}>
      {({ errors, busy }) => (
        <>
          <TextField
            name="link"
            label={text.community.inviteLink}
            placeholder={`${location.origin}/join/…`}
            error={errors.link ?? problem}
            required
            maxLength={maxLinkLength}
            autocomplete="off"
            autocapitalize="none"
            spellcheck={false}
          />
          <DialogActions>
            <Button kind="primary" type="submit" disabled={busy}>
              {text.community.joinCommunity}
            </Button>
          </DialogActions>
        </>
      )}
    </Form>
  );
}

function CreateForm({ open }: FormProps) {
  const [template, setTemplate] = useState<Template>("FRIENDS");
  const [isFromDiscord, setIsFromDiscord] = useState(false);
  const submit = async ({ name = "", discordTemplate }: Values) => {
    const { id } = await createCommunity({ ...newCommunity(name, template), discordTemplate });
    open(pathOf.community(id));
  };
  return (
    <Form submit={submit}>
      {({ errors, busy }) => (
        <>
          <TextField
            name="name"
            label={text.chat.communityName}
            error={errors.name}
            required
            maxLength={maxCommunityName}
          />
          <Rows>
            <SwitchRow label={text.community.discordTemplate.use} checked={isFromDiscord} onChange={setIsFromDiscord} />
          </Rows>
          {isFromDiscord ? (
            <DiscordTemplateField error={errors.discordTemplate} />
          ) : (
            <TemplateCards value={template} onChange={setTemplate} />
          )}
          <DialogActions>
            <Button type="submit" disabled={busy}>
              {text.community.found}
            </Button>
          </DialogActions>
        </>
      )}
    </Form>
  );
}
