// Gives a page a moving camera and screen, and counts what it captures and receives of them. Needs watchPeers.
(() => {
  // Below the rate of the smallest simulcast layer, so that all layers have the same frames.
  const framesPerSecond = 12;

  function movingPicture(width, height) {
    const canvas = Object.assign(document.createElement("canvas"), { width, height });
    const context = canvas.getContext("2d");
    setInterval(() => {
      // Without the plain background, key frames would be so large that the encoder skips the frames after them.
      context.fillStyle = "gray";
      context.fillRect(0, 0, width, height);
      for (let square = 0; square < 6; square++) {
        context.fillStyle = `hsl(${Math.random() * 360} 80% 50%)`;
        context.fillRect(Math.random() * width, Math.random() * height, 40, 40);
      }
    }, 1000 / framesPerSecond);
    return canvas.captureStream();
  }
  const devices = navigator.mediaDevices;
  const getMicrophone = devices.getUserMedia.bind(devices);
  devices.getUserMedia = async (wanted) => (wanted.audio ? getMicrophone(wanted) : movingPicture(640, 480));
  devices.getDisplayMedia = async () => movingPicture(1280, 720);

  const sourceOf = (width, height) => (width / height > 1.5 ? "screen" : "camera");

  globalThis.countMedia = async () => {
    const reports = await Promise.all([...peers].map((peer) => peer.getStats()));
    const counts = { captured: {}, decoded: {}, samples: 0, concealed: 0 };
    for (const stats of reports.flatMap((report) => [...report.values()])) {
      if (stats.type === "media-source" && stats.width) counts.captured[sourceOf(stats.width, stats.height)] = stats.frames;
      if (stats.type !== "inbound-rtp") continue;
      // The media server fills gaps with tiny black frames.
      if (stats.frameWidth > 16) counts.decoded[sourceOf(stats.frameWidth, stats.frameHeight)] = stats.framesDecoded;
      counts.samples += stats.totalSamplesReceived ?? 0;
      counts.concealed += stats.concealedSamples ?? 0;
    }
    return counts;
  };

  /** Joins a call as Semaphore Chat's client does, once its version of livekit-client is loaded. */
  globalThis.joinAsSemaphore = async (roomId) => {
    const { url } = await ask("GET", "/api/livekit/connection-info");
    const { token } = await ask("POST", "/api/livekit/token", { roomId, identity: "me" });
    const room = new LivekitClient.Room();
    room.on("trackSubscribed", (track) => track.attach());
    await room.connect(url, token);
    await room.localParticipant.setMicrophoneEnabled(true, {}, { forceStereo: false }); // as a real microphone
    await room.localParticipant.setCameraEnabled(true);
    await room.localParticipant.setScreenShareEnabled(true);
    return true;
  };
  return true;
})();
