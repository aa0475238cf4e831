// The bundler copies these files as they are. Importing one gives its URL.
declare module "*.worklet.js" {
  const url: string;
  export default url;
}
declare module "wasm-media-encoders/wasm/mp3" {
  const url: string;
  export default url;
}
