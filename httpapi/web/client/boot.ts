// Loads the texts, and then runs the client, whose code the page downloads in the meantime.
import { loadTexts } from "./text";

const retryMs = 3000;

void loadTexts().then(
  () => import("./main"),
  () => setTimeout(() => location.reload(), retryMs), // the network has failed, and nothing can be shown without texts
);
