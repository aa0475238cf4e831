/** The luminances at which text has a contrast of 4.5 with every background of the light and of the dark theme. */
const brightestOnLight = 0.12;
const darkestOnDark = 0.35;

/** A CSS color like `#rrggbb`, but darker in the light theme and lighter in the dark one where text needs it. */
export function readableColor(hex: string): string {
  const rgb = [1, 3, 5].map((at) => {
    const value = Number.parseInt(hex.slice(at, at + 2), 16) / 255;
    return value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;
  });
  const [r = 0, g = 0, b = 0] = rgb;
  const luminance = 0.2126 * r + 0.7152 * g + 0.0722 * b;
  const dim = Math.min(1, brightestOnLight / luminance);
  const white = Math.max(0, (darkestOnDark - luminance) / (1 - luminance));
  const css = (adjust: (value: number) => number) =>
    `color(srgb-linear ${rgb.map((value) => adjust(value).toFixed(3)).join(" ")})`;
  return `light-dark(${css((value) => value * dim)}, ${css((value) => value + (1 - value) * white)})`;
}
