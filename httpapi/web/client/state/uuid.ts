export * from "../wire/uuid";
