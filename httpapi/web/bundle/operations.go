package main

import (
	"fmt"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

// operationsFile says which requests the client may repeat after a lost answer.
const operationsFile = "client/sdk/operations.ts"

// idempotent are changes whose second execution has the same result, apart from times such as editedAt.
var idempotent = []string{
	"command.set", "community.mute", "dm.close", "dm.mute", "dm.pin", "message.edit", "nickname.set", "nickname.setOwn",
	"notification.setOverride", "poll.vote", "presence.online", "presence.set", "reaction.add", "reaction.remove",
	"receipt.mark", "receipt.markUnread", "saved.set", "scheduledEvent.setInterest",
}

func clientOperations() string {
	var reads, nonces strings.Builder
	for _, op := range socketOperations() {
		if op.IsRead() {
			fmt.Fprintf(&reads, "  %q,\n", op.Name)
		}
		if fields := nonceFields(op); fields != nil {
			fmt.Fprintf(&nonces, "  %q: [\"%s\"],\n", op.Name, strings.Join(fields, `", "`))
		}
	}
	return fmt.Sprintf(operationsTemplate, &reads, strings.Join(idempotent, "\",\n  \""), &nonces)
}

// nonceFields returns nil for interactions: their nonce only names the answer.
func nonceFields(op *protocol.Operation) []string {
	_, hasClientNonce := op.Request().FieldByName("ClientNonce")
	_, hasDelayed := op.Request().FieldByName("Delayed")
	switch {
	case hasClientNonce && hasDelayed:
		return []string{"clientNonce", "delayed"}
	case hasDelayed:
		return []string{"nonce", "delayed"}
	case op == &protocol.ScheduledEventCreate.Operation:
		return []string{"nonce"}
	}
	return nil
}

const operationsTemplate = "// Written by `make web` from the operations table. Do not edit.\n" + `
import type { Operations } from "./types.js";

/** The operations without an effect. */
export const reads: ReadonlySet<string> = new Set([
%s]);

/** The changes that do no harm if the server executes them twice. */
export const idempotent: ReadonlySet<keyof Operations> = new Set<keyof Operations>([
  "%s",
]);

/** The operations that the server executes once for each nonce: the field for that, and the one that marks a retry. */
export const nonceFields: Readonly<Record<string, string[] | undefined>> = {
%s};
`
