import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { TextField } from "../parts/field";
import { FileButton } from "../parts/file-button";
import { maxDiscordTemplate } from "../sdk/limits";
import { text } from "../text";

/** The part of a template file that the server reads, as short JSON. It is undefined for other files. */
async function templateIn(file: File) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  try {
    const { serialized_source_guild } = JSON.parse(
      new TextDecoder(bytes[0] === 0xff ? "utf-16" : "utf-8").decode(bytes),
    );
    return serialized_source_guild
      ? JSON.stringify({ serialized_source_guild }, (_, value) => value ?? undefined)
      : undefined;
  } catch {
    return undefined;
  }
}

/** The form field `discordTemplate`: a link, or the content of a file. */
export function DiscordTemplateField({ error }: { error?: string }) {
  const [chosen, setChosen] = useState<{ name: string; json: string }>();
  const [problem, setProblem] = useState<string>();
  const texts = text.community.discordTemplate;
  const choose = async ([file]: File[]) => {
    const json = file && (await templateIn(file));
    if (!json) return setProblem(texts.notATemplate);
    if (new Blob([JSON.stringify(json)]).size > maxDiscordTemplate) return setProblem(texts.tooLarge);
    setProblem(undefined);
    setChosen({ name: file.name, json });
  };
  if (chosen)
    return (
      <p>
        <input type="hidden" name="discordTemplate" value={chosen.json} />
        <Button onClick={() => setChosen(undefined)}>{texts.removeFile(chosen.name)}</Button>
      </p>
    );
  return (
    <>
      <TextField
        name="discordTemplate"
        label={texts.link}
        hint={texts.hint}
        error={problem ?? error}
        onInput={() => setProblem(undefined)}
        placeholder="https://discord.new/"
        autocomplete="off"
        autocapitalize="none"
        required
      />
      <p>
        <FileButton accept=".json,application/json" onFiles={choose}>
          {texts.chooseFile}
        </FileButton>
      </p>
    </>
  );
}
