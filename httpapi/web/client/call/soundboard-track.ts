import { AudioPresets, type Room, RoomEvent, Track, type TrackPublication } from "livekit-client";

/** Semaphore Chat's clients play a track of the source Unknown only if it has this name. */
const name = "soundboard";

/** No one may ever subscribe, for example if a moderator has deafened everyone else. */
const subscriberTimeoutMs = 3000;
/** The media server reports only the first subscriber, and before it receives audio. */
const negotiationMs = 700;

const delay = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/**
 * The track that carries the user's sounds. It stays published between sounds, because listeners miss the beginning of
 * a new track. Silence costs only a few packets a second.
 */
export class SoundboardTrack {
  readonly context = new AudioContext();
  readonly input = new MediaStreamAudioDestinationNode(this.context, { channelCount: 1 });
  readonly #room: Room;
  #publishing: Promise<void> | undefined;

  constructor(room: Room) {
    this.#room = room;
    // Without a source the browser sends nothing, and the media server announces a track with its first packet.
    const silence = new ConstantSourceNode(this.context, { offset: 0 });
    silence.connect(this.input);
    silence.start();
  }

  /** Resolves when the others can hear the track. It publishes it again after a server mute. */
  async ready() {
    await this.context.resume();
    if (!this.#room.localParticipant.getTrackPublicationByName(name))
      this.#publishing ??= this.#publish().finally(() => {
        this.#publishing = undefined;
      });
    await this.#publishing;
  }

  async #publish() {
    const room = this.#room;
    let handleSubscriber = (_: TrackPublication) => {};
    const subscribed = new Promise<void>((resolve) => {
      handleSubscriber = ({ trackName }) => trackName === name && resolve();
    });
    room.on(RoomEvent.LocalTrackSubscribed, handleSubscriber);
    try {
      const options = {
        name,
        source: Track.Source.Unknown,
        audioPreset: AudioPresets.music,
        dtx: true,
        forceStereo: false,
      };
      // A clone, because the library stops a track that the media server removes.
      for (const track of this.input.stream.clone().getTracks())
        await room.localParticipant.publishTrack(track, options);
      if (room.remoteParticipants.size === 0) return;
      await Promise.race([subscribed, delay(subscriberTimeoutMs)]);
      await delay(negotiationMs);
    } finally {
      room.off(RoomEvent.LocalTrackSubscribed, handleSubscriber);
    }
  }
}
