export const preview = {
  remove: "Remove preview",
  removeTitle: "Remove preview?",
  removeText: "The preview will be removed for everyone. The link stays in the message.",
  image: (host: string) => `Image from ${host}`,

  sendGif: "Send GIF",
  searchGifs: "Search GIFs",
  searchProvider: (provider: string) => `Search ${provider}`,
  gif: "GIF",
  noGifs: "No GIFs found",
  moreGifs: "Show more",
};
