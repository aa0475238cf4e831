export * from "../wire/memory";
