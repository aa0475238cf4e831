import { languages } from "../text";

/** The options of a language setting of the server, to which another client may have given any tag. */
export function languageOptions(current: string) {
  const options: { value: string; name: string }[] = languages.map(({ code, name }) => ({ value: code, name }));
  return options.some(({ value }) => value === current) ? options : [...options, { value: current, name: current }];
}
