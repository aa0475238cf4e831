// Records a page's tones and notifications. Browsers allow no notifications in the private windows of tests, so those
// are kept in localStorage, where all tabs see them.
(() => {
  const notes = [];
  const { start } = OscillatorNode.prototype;
  OscillatorNode.prototype.start = function (when) {
    notes.push(this.frequency.value);
    start.call(this, when);
  };
  const melodies = {
    ring: "659,880",
    lost: "466,330,466,330",
    restored: "330,494,659,988",
    restricted: "698,494,349",
    allowed: "349,523,698",
    moved: "587,880,587",
    end: "523,392,330,262",
  };
  /** Whether a melody has played since this was last true. */
  globalThis.hasPlayed = (name) => notes.join().includes(melodies[name]) && notes.splice(0).length > 0;

  globalThis.notifications = () => JSON.parse(localStorage.testNotifications ?? "[]");
  const store = (all) => localStorage.setItem("testNotifications", JSON.stringify(all));
  if (!isSecureContext) return true; // an empty page
  Object.defineProperty(Notification, "permission", { value: "granted" });
  Object.assign(ServiceWorkerRegistration.prototype, {
    showNotification: async (title, options) => store([...notifications(), { title, ...options }]),
    getNotifications: async (filter) =>
      notifications()
        .filter(({ tag }) => !filter || tag === filter.tag)
        .map((one) => ({ ...one, close: () => store(notifications().filter(({ tag }) => tag !== one.tag)) })),
  });
  return true;
})();
