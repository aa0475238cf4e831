// The bundler copies these files as they are. Importing one gives its URL.
declare module "@sapphi-red/web-noise-suppressor/gtcrn.wasm" {
  const url: string;
  export default url;
}
declare module "@sapphi-red/web-noise-suppressor/gtcrnWorklet.js" {
  const url: string;
  export default url;
}
