import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { HelpLink } from "../parts/help-link";
import { Row, Rows } from "../parts/rows";
import { Select } from "../parts/select";
import { toast, toastFailure } from "../parts/toast";
import { Heading } from "../settings/heading";
import { languageOptions } from "../settings/language-options";
import { isInCall } from "../state/call";
import { accountLanguage, chooseLanguage, setAccountLanguage } from "../state/language";
import { languageKey, text } from "../text";
import { recall } from "../wire/memory";

export const LanguageSettings = () => (
  <>
    <Heading>{text.account.languageTitle}</Heading>
    <Rows>
      <BrowserLanguage />
      <Row title={text.account.notificationLanguage} hint={text.account.notificationLanguageHint}>
        <Select
          label={text.account.notificationLanguage}
          value={accountLanguage.value}
          options={languageOptions(accountLanguage.value)}
          onChange={(tag) => setAccountLanguage(tag).catch(toastFailure)}
        />
      </Row>
    </Rows>
  </>
);

/** A change reloads the page. It needs a button, because arrow keys choose each option that they pass. */
function BrowserLanguage() {
  const [saved, setSaved] = useState(recall(languageKey) ?? "");
  const [chosen, setChosen] = useState(saved);
  const save = () => {
    chooseLanguage(chosen);
    setSaved(chosen);
    if (isInCall.value) toast(text.call.languageLater);
    else location.reload(); // modules read their texts only once
  };
  const hint = (
    <>
      {text.account.languageHint} {text.account.machineTranslationNote} <HelpLink to="translating" />
    </>
  );
  return (
    <Row title={text.account.language} hint={hint}>
      <Select
        label={text.account.language}
        value={chosen}
        options={[{ value: "", name: text.account.automatic }, ...languageOptions(saved)]}
        onChange={setChosen}
      />
      {chosen !== saved && (
        <Button kind="primary" onClick={save}>
          {text.common.save}
        </Button>
      )}
    </Row>
  );
}
