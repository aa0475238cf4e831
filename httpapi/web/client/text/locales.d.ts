// The bundler writes these modules from the folders in protocol/locales (bundle/languages.go).
declare module "locales/list" {
  export const languages: readonly {
    code: string;
    /** In the language itself. */
    name: string;
    machineTranslated: boolean;
  }[];
}

declare module "locales/texts" {
  /** The server writes these modules (linker/texts.go). */
  export interface LanguageModule {
    direction: "ltr" | "rtl";
    /** The texts that every start needs, by locale file. */
    catalog: Record<string, import("./compile").Catalog>;
    /** The URLs of further catalogs, by the script that needs them. */
    late: Record<string, string>;
  }

  export const textLoaders: Record<string, () => Promise<LanguageModule>>;
}

declare module "locales/emoji" {
  /** Loaders of the names and search words of all emoji, by language. */
  export const emojiLoaders: Record<string, () => Promise<{ default: import("emojibase").CompactEmoji[] }>>;
}
