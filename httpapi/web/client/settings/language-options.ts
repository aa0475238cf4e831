import { languages, text } from "../text";

/** The options of a language setting. They include its current tag, which another client may have chosen. */
export function languageOptions(current: string) {
  const options = languages.map(({ code, name, machineTranslated }) => ({
    value: code,
    name: machineTranslated ? text.account.machineTranslation(name) : name,
  }));
  const isListed = !current || options.some(({ value }) => value === current);
  return isListed ? options : [...options, { value: current, name: current }];
}
