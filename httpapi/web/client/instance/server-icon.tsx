import { useState } from "preact/hooks";
import { Crop } from "../parts/crop";
import * as page from "../parts/page.module.css";
import { PictureField } from "../parts/picture";
import { toast, toastFailure } from "../parts/toast";
import { iconSize } from "../sdk/limits";
import { text } from "../text";
import { command } from "../wire/connection";

/** The picture as a JPEG in base64. Home screens would show transparent parts in black. */
async function encodeIcon(picture: Blob): Promise<string> {
  const canvas = Object.assign(document.createElement("canvas"), { width: iconSize, height: iconSize });
  const context = canvas.getContext("2d") as CanvasRenderingContext2D;
  context.fillStyle = "#fff";
  context.fillRect(0, 0, iconSize, iconSize);
  context.drawImage(await createImageBitmap(picture), 0, 0, iconSize, iconSize);
  return canvas.toDataURL("image/jpeg", 0.9).replace(/^.*,/, "");
}

/** Changes the icon of the installed app and of the browser's tab. */
export function ServerIcon() {
  const [chosen, choose] = useState<File>();
  const [source, setSource] = useState("/icon-192.png");
  const store = async (picture?: Blob) => {
    choose(undefined);
    const image = picture && (await encodeIcon(picture));
    await command("instance.setIcon", { image });
    setSource(image ? `data:image/jpeg;base64,${image}` : "/icon-maskable-512.png"); // the server's copy follows in a moment
    toast(text.form.saved);
  };
  return (
    <section class={page.section}>
      <div class={page.beside}>
        <img src={source} alt="" />
        <PictureField
          label={text.instance.icon}
          button={text.instance.chooseIcon}
          hint={text.instance.iconHint}
          picture={source}
          onChange={(next) => (next instanceof File ? choose(next) : store().catch(toastFailure))}
        />
      </div>
      {chosen && (
        <Crop
          title={text.instance.icon}
          file={chosen}
          width={iconSize}
          height={iconSize}
          onDone={(picture) => store(picture).catch(toastFailure)}
          onClose={() => choose(undefined)}
        />
      )}
    </section>
  );
}
