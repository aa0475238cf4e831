import { Avatar } from "../parts/avatar";
import { Choice } from "../parts/choice";
import { Range } from "../parts/range";
import { Row, Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { toastFailure } from "../parts/toast";
import { Heading } from "../settings/heading";
import { accents, changeLook, defaultAccent, type Look, look, textSizes } from "../state/appearance";
import { text } from "../text";
import { clock } from "../text/format";
import * as css from "./appearance.module.css";
import { LanguageSettings } from "./language";

const change = (next: Look) => void changeLook(next).catch(toastFailure);

/** The font size of messages if the user has not chosen one. It depends on the device and the density. */
const defaultTextSize = () =>
  Math.round(Number.parseFloat(getComputedStyle(document.documentElement).getPropertyValue("--read")) * 16);

/** The settings page for the look of the client. Every change applies at once. */
export function Appearance() {
  const { theme, accent = defaultAccent, density, text: size, motion, contrast } = look.value;
  return (
    <>
      <Heading>{text.account.theme}</Heading>
      <div class={css.themes} role="radiogroup" aria-label={text.account.theme}>
        {([undefined, "light", "dark"] as const).map((value) => (
          <label key={value} class={css.theme}>
            <input type="radio" name="theme" checked={value === theme} onChange={() => change({ theme: value })} />
            <span class={css.window}>
              {value !== "dark" && <ThemeDrawing theme="light" />}
              {value !== "light" && <ThemeDrawing theme="dark" />}
            </span>
            <span>{text.account.themes[value ?? "system"]}</span>
          </label>
        ))}
      </div>

      <Heading>{text.account.reading}</Heading>
      <Rows>
        <ExampleMessages />
        <Row title={text.account.textSize} hint={text.account.textSizeHint}>
          <Range
            label={text.account.textSize}
            {...textSizes}
            value={Number(size ?? defaultTextSize())}
            onInput={(value) => change({ text: String(value) })}
          />
        </Row>
        <Row title={text.account.spacing}>
          <Choice
            label={text.account.spacing}
            value={density ?? "comfortable"}
            options={[
              { value: "comfortable", name: text.account.comfortable },
              { value: "compact", name: text.account.compact },
            ]}
            onChange={(value) => change({ density: value === "compact" ? value : undefined })}
          />
        </Row>
        <Row title={text.account.accent}>
          <span class={css.accents} role="radiogroup" aria-label={text.account.accent}>
            {accents.map((name) => (
              <input
                key={name}
                type="radio"
                name="accent"
                data-accent={name}
                aria-label={text.account.accents[name]}
                title={text.account.accents[name]}
                checked={name === accent}
                onChange={() => change({ accent: name === defaultAccent ? undefined : name })}
              />
            ))}
          </span>
        </Row>
      </Rows>

      <LanguageSettings />

      <Heading>{text.account.comfort}</Heading>
      <Rows>
        <SwitchRow
          label={text.account.lessMotion}
          hint={text.account.lessMotionHint}
          checked={motion === "less"}
          onChange={(on) => change({ motion: on ? "less" : undefined })}
        />
        <SwitchRow
          label={text.account.moreContrast}
          hint={text.account.moreContrastHint}
          checked={contrast === "more"}
          onChange={(on) => change({ contrast: on ? "more" : undefined })}
        />
      </Rows>
    </>
  );
}

/** A small drawing of the client in one theme. */
const ThemeDrawing = ({ theme }: { theme: "light" | "dark" }) => (
  <span class={css.half} data-theme={theme}>
    <span class={css.side}>
      <i />
      <i />
      <i />
    </span>
    <span class={css.main}>
      <i />
      <i />
      <i />
      <i />
      <i />
    </span>
  </span>
);

const examples = [
  { id: "ilse", time: "2026-03-14T08:31", ...text.account.example.first },
  { id: "kofi", time: "2026-03-14T08:34", ...text.account.example.second },
];

/** Two example messages that show the effect of the settings. */
const ExampleMessages = () => (
  <div class={css.example} aria-hidden="true">
    {examples.map(({ id, name, time, message }) => (
      <p key={id}>
        <Avatar user={{ id, avatarUrl: null }} />
        <span>
          <b>{name}</b> <time>{clock(time)}</time>
          <span>{message}</span>
        </span>
      </p>
    ))}
  </div>
);
