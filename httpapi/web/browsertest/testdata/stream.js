// Lets a test read what a page sends and receives in a call.
(() => {
  const connections = [];
  globalThis.RTCPeerConnection = class extends RTCPeerConnection {
    constructor(...options) {
      super(...options);
      connections.push(this);
    }
  };
  const open = () => connections.filter(({ connectionState }) => connectionState === "connected");

  async function inbound() {
    const reports = await Promise.all(open().map((connection) => connection.getStats()));
    return reports.flatMap((report) => [...report.values()]).filter(({ type }) => type === "inbound-rtp");
  }
  const kindsOf = (tracks) => tracks.map(({ kind }) => kind).sort().join(" ");

  /** The kinds of the tracks of which a byte has ever arrived: "audio video". */
  globalThis.everReceived = async () => kindsOf((await inbound()).filter(({ bytesReceived }) => bytesReceived > 0));

  /** The statistics of the tracks of which a byte arrives in the next second. */
  async function arriving() {
    const before = new Map((await inbound()).map(({ id, bytesReceived }) => [id, bytesReceived]));
    await new Promise((resolve) => setTimeout(resolve, 1000));
    return (await inbound()).filter(({ id, bytesReceived }) => bytesReceived > (before.get(id) ?? 0));
  }
  globalThis.receiving = async () => kindsOf(await arriving());

  /** Whether exactly the visible videos arrive and play, and there are this many. */
  globalThis.receivesVisible = async (count) => {
    const received = (await arriving()).filter(({ kind }) => kind === "video").map(({ trackIdentifier }) => trackIdentifier);
    const visible = [...document.querySelectorAll("video")].filter((video) => video.checkVisibility());
    // The media server fills gaps with tiny black frames.
    const plays = (video) => !video.paused && video.videoWidth > 16 && received.includes(video.srcObject?.getVideoTracks()[0]?.id);
    return received.length === count && visible.length === count && visible.every(plays);
  };

  const players = new Set();
  const { play } = HTMLAudioElement.prototype;
  HTMLAudioElement.prototype.play = function () {
    players.add(this);
    return play.call(this);
  };
  /** The volumes of the audio that plays, lowest first: "0.5 1". */
  globalThis.volumes = () => [...players].filter(({ srcObject }) => srcObject?.active).map(({ volume }) => volume).sort().join(" ");

  const screenSender = () => open().flatMap((connection) => connection.getSenders()).find(({ track }) => track?.kind === "video");

  globalThis.isEncoding = () => screenSender().getParameters().encodings.some(({ active }) => active);

  /** How the page captures and encodes its screen. */
  globalThis.sentQuality = () => {
    const sender = screenSender();
    if (!sender) return "";
    const { degradationPreference, encodings } = sender.getParameters();
    const { maxFramerate, maxBitrate } = encodings.at(-1);
    const { height } = sender.track.getSettings();
    return `${sender.track.contentHint} ${degradationPreference} ${height}p${maxFramerate} ${maxBitrate}`;
  };

  const capture = navigator.mediaDevices.getDisplayMedia.bind(navigator.mediaDevices);
  navigator.mediaDevices.getDisplayMedia = async (wanted) => (globalThis.captured = await capture(wanted));
  return true;
})();
