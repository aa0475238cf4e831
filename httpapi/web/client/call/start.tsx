import { Phone, PhoneCall, Video } from "lucide";
import { Button, IconButton } from "../parts/button";
import { call } from "../state/call";
import { groupOf } from "../state/group";
import { go } from "../state/route";
import { peopleInCall } from "../state/voice";
import { text } from "../text";
import { joinAndOpen } from "./join";

/** The buttons in the header of direct messages that start, join or show a call. */
export function CallButton({ groupId }: { groupId: string }) {
  const where = { kind: "group", id: groupId } as const;
  const peopleCount = peopleInCall(where).length;
  if (call.value?.where.id === groupId)
    return <IconButton icon={PhoneCall} label={text.call.open} pressed onClick={() => go("/call")} />;
  if (groupOf(groupId)?.otherUserDeleted) return null;
  if (peopleCount > 0)
    return (
      <Button kind="primary" size="small" icon={PhoneCall} onClick={() => joinAndOpen(groupId)}>
        {text.call.joinCall(peopleCount)}
      </Button>
    );
  return (
    <>
      <IconButton icon={Phone} label={text.call.call} onClick={() => joinAndOpen(groupId)} />
      <IconButton
        icon={Video}
        label={text.call.callWithCamera}
        onClick={() => joinAndOpen(groupId, { camera: true })}
      />
    </>
  );
}
