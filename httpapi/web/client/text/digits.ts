/** Replaces the digits and signs of Arabic, Persian and East Asian keyboards: "١٢٫٥" and "１２．５" become "12.5". */
export const asciiDigits = (typed: string) =>
  typed
    .replace(/[\uff01-\uff5e\u3000]/g, (fullWidth) => fullWidth.normalize("NFKC"))
    .replace(/[\u0660-\u0669\u06f0-\u06f9]/g, (digit) => `${digit.charCodeAt(0) % 16}`)
    .replaceAll("\u066b", ".")
    .replaceAll("\u2212", "-");
