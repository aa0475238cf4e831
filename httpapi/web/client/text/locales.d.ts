// The bundler writes these modules from the folders in protocol/locales (bundle/languages.go).
declare module "locales/list" {
  type Catalog = import("./compile").Catalog;

  export interface LanguageModule {
    direction: "ltr" | "rtl";
    catalog: Catalog;
    late: Record<"audit" | "imports", () => Promise<{ catalog: Catalog }>>;
  }

  export const languages: readonly {
    code: string;
    /** In the language itself. */
    name: string;
    machineTranslated: boolean;
    load: () => Promise<LanguageModule>;
  }[];
}

declare module "locales/emoji" {
  /** Loaders of the names and search words of all emoji, by language. */
  export const emojiLoaders: Record<string, () => Promise<{ default: import("emojibase").CompactEmoji[] }>>;
}
