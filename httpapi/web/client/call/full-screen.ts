/** iPhones show only videos in full screen, in a player of their own. */
type PhoneVideo = HTMLVideoElement & { webkitEnterFullscreen?: () => void };

export const canShowFullScreen = document.fullscreenEnabled || "webkitEnterFullscreen" in HTMLVideoElement.prototype;

/** Shows a tile in full screen, or ends that. */
export async function toggleFullScreen(tile: HTMLElement) {
  if (document.fullscreenElement) return document.exitFullscreen();
  if (document.fullscreenEnabled) return tile.requestFullscreen();
  const video: PhoneVideo | null = tile.querySelector("video");
  video?.addEventListener("pause", keepPlaying);
  video?.webkitEnterFullscreen?.();
}

/** The player pauses the video when it closes, and a tile has no button to start it again. */
function keepPlaying(this: HTMLVideoElement) {
  if (this.isConnected) this.play().catch(() => undefined); // fails if the video has ended
}
