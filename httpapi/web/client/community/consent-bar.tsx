import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { toast, toastFailure } from "../parts/toast";
import { channelsIn } from "../state/channel";
import { resource } from "../state/loader";
import { text } from "../text";
import { list } from "../text/format";
import { command, read } from "../wire/connection";
import * as css from "./notice.module.css";

/** The key lists a community's published channels, so that a new publication loads it again. */
const questions = resource({ subject: "settings", maxAge: 10_000, load: () => read("publication.question", {}) });

/** Asks the authors of imported messages in published channels whether these can be on the web, until they answer. */
export function ConsentBar({ communityId }: { communityId: string }) {
  const [busy, setBusy] = useState(false);
  const published = channelsIn(communityId).value?.filter(({ publication }) => publication) ?? [];
  if (published.length === 0) return null;
  const waiting = questions.at(published.map(({ id }) => id).join(" ")).value?.channelIds;
  const names = published.filter(({ id }) => waiting?.includes(id)).map(({ name }) => `#${name}`);
  if (names.length === 0) return null;
  const store = async (publishesImported: boolean) => {
    await command("privacy.set", { publishesImported });
    for (const question of questions.all().values()) question.set({ channelIds: [] });
    toast(text.publication.consentSaved);
  };
  const answer = (agrees: boolean) => async () => {
    setBusy(true);
    await store(agrees).catch(toastFailure);
    setBusy(false);
  };
  return (
    <section class={css.steps}>
      <p>
        <b>{text.publication.consentTitle}</b> {text.publication.consentNote(list(names))}{" "}
        <a href="/settings/privacy">{text.publication.privacyLink}</a>
      </p>
      <div>
        <Button disabled={busy} onClick={answer(true)}>
          {text.publication.earlierButton}
        </Button>
        <Button disabled={busy} onClick={answer(false)}>
          {text.publication.consentRefuse}
        </Button>
      </div>
    </section>
  );
}
