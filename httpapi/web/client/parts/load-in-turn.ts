/** The server scales one picture at a time, and sends the original to a request that has waited for long. */
const maxLoading = 4;

const waiting = new Set<HTMLImageElement>();
const loading = new Set<HTMLImageElement>();

function loadNext() {
  for (const image of waiting) {
    if (loading.size >= maxLoading) return;
    waiting.delete(image);
    loading.add(image);
    image.src = image.dataset.src ?? "";
  }
}

/** The `ref` of an image with `data-src`. It loads while it's in view, and only a few load at once. */
export function loadInTurn(image: HTMLImageElement | null) {
  if (!image) return undefined;
  const observer = new IntersectionObserver((entries) => {
    if (entries.at(-1)?.isIntersecting && !image.src) waiting.add(image);
    else waiting.delete(image);
    loadNext();
  });
  const finish = () => {
    observer.disconnect();
    waiting.delete(image);
    loading.delete(image);
    loadNext();
  };
  observer.observe(image);
  image.onload = image.onerror = finish;
  return finish;
}
