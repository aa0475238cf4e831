import { OverlayBoundary } from "../parts/boundary";
import { closeProfile, openCard } from "../state/profile";
import { Profile } from "./profile";

/** Shows the profile card that is open, if any. */
export function ProfileCard() {
  const open = openCard.value;
  return open ? (
    <OverlayBoundary key={open.user} onClose={closeProfile}>
      <Profile {...open} />
    </OverlayBoundary>
  ) : null;
}
