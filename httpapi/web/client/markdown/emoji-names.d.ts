/** The file protocol/markdown/emoji.txt. See "paths" in tsconfig.json. */
declare module "emoji-names" {
  const content: string;
  export default content;
}
