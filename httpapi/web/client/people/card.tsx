import { OverlayBoundary } from "../parts/boundary";
import { lazily } from "../parts/lazily";
import { closeProfile, openCard } from "../state/profile";

const Profile = lazily(() => import("./profile").then((m) => m.Profile));

/** Shows the profile card that is open, if any. */
export function ProfileCard() {
  const open = openCard.value;
  return open ? (
    <OverlayBoundary key={open.user} onClose={closeProfile}>
      <Profile {...open} />
    </OverlayBoundary>
  ) : null;
}
