import { computed } from "@preact/signals";
import { call, callers, unansweredReason } from "../state/call";
import { nameOf, userOf } from "../state/user";
import { callText } from "../text/calling";
import { on } from "../wire/connection";
import { ringsForMs } from "./tone";

// Informs the user when nobody answers his call in direct messages.

let timer = 0;
/** Identifies the current call. Unlike `call`, it does not change with the state of the connection. */
const callId = computed(() => call.value && `${call.value.where.id} ${call.value.since}`);
callId.subscribe((id) => {
  clearTimeout(timer);
  unansweredReason.value = "";
  if (!id) return;
  timer = setTimeout(() => {
    if (callers.peek().length < 2) unansweredReason.value ||= callText.noAnswer;
  }, ringsForMs);
});

on("dmVoiceCallDeclined", ({ dmGroupId, userId }) => {
  if (call.peek()?.where.id === dmGroupId) unansweredReason.value = callText.declined(nameOf(userOf(userId)));
});
