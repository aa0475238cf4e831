import { useEffect } from "preact/hooks";
import { HelpLink } from "../parts/help-link";
import { Row, Rows } from "../parts/rows";
import { Select } from "../parts/select";
import { toastFailure } from "../parts/toast";
import { Heading } from "../settings/heading";
import { languageOptions } from "../settings/language-options";
import { LanguagePicker } from "../settings/language-picker";
import { accountLanguage, setAccountLanguage, syncLanguage } from "../state/language";
import { text } from "../text";

export function LanguageSettings() {
  useEffect(syncLanguage, []); // no event reports a change on another device
  const hint = (
    <>
      {text.account.languageHint} {text.account.machineTranslationNote} <HelpLink to="members/appearance" />
    </>
  );
  return (
    <>
      <Heading>{text.account.languageTitle}</Heading>
      <Rows>
        <Row title={text.account.language} hint={hint}>
          <LanguagePicker />
        </Row>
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
}
