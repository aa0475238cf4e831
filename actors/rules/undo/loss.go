package undo

import "strings"

// Loss says what becomes of the data that an operation deletes or overwrites.
type Loss string

// Every operation besides GET declares one.
const (
	Nothing    Loss = "nothing"    // it only reads or adds
	Own        Loss = "own"        // the data is the caller's
	Restorable Loss = "restorable" // from the trash
	Reversible Loss = "reversible" // the audit log has the old values
	Kept       Loss = "kept"       // nothing is lost, and undoing leaves it alone
	Final      Loss = "final"
)

var declarations = []struct {
	loss               Loss
	reason, operations string
}{
	{Restorable, "it removes something", `alias.delete automod.delete category.delete channel.delete community.delete community.remove
		communityInvite.delete communityInvite.revoke emoji.delete member.remove message.delete message.remove message.removeMany
		moderation.ban moderation.deleteNote moderation.kick raid.ban raid.kick reaction.clear report.deleteMessage role.assignMany
		role.delete role.forceDelete scheduledEvent.delete sound.delete sticker.delete thread.remove thread.removeName user.delete
		webhook.delete`},
	{Reversible, "it changes something", `alias.removeMember alias.rename alias.setMembers application.configure automod.update bot.remove
		category.move category.rename channel.move channel.moveDown channel.moveUp channel.update channelmember.remove community.update
		emoji.rename forum.update guard.choose joining.update message.unpin moderation.deafen moderation.mute moderation.timeout
		moderation.warn nickname.set override.change override.changeOfCategory override.set override.setOfCategory override.sync
		publication.delete publication.set raid.setLockdown raid.updateSettings role.reorder role.reset role.setOfMember role.unassign
		role.update scheduledEvent.setOccurrence scheduledEvent.update sound.update sticker.update thread.update webhook.update`},

	{Final, "that's its purpose, so it needs an owner's fresh login", `backup.deleteAll backup.replaceKeys channel.purge
		community.purge trash.purge user.erase user.purge`},
	{Final, "it needs an owner's fresh login; the record of an uploader must not outlast a mistake", `quarantine.delete
		quarantine.release`},
	{Final, "the user can upload another image", `user.removeImage`},
	{Final, "a new backup replaces the oldest", `backup.start`},
	{Final, "a revoked credential must never work again", `account.removeFactors account.resetLink account.setPassword
		email.deleteSettings email.saveSettings invite.delete placeholder.link placeholder.memberLink session.revokeAll
		sso.deleteProvider sso.saveProvider webhook.renew`},
	{Final, "the source still has the data", `import.delete instance.setIcon preview.remove`},
	{Final, "it replaces or removes imported messages only after a fresh login", `import.start`},
	{Final, "the result has been announced; votes and reports stay", `poll.end report.close report.closeOnServer`},

	{Kept, "undoing is for one community, and the server's log has the old values", `backup.schedule instance.requireFactor
		instance.setTerms instance.update instanceRole.delete instanceRole.unassign instanceRole.update quarantine.add sso.require
		storage.quota storage.settings trash.configure user.ban user.banMany user.role`},
	{Kept, "only the owner gives a community away", `community.setOwner`},
	{Kept, "it's up to the user, or ends with the call", `application.decline thread.removeFollower voice.mute`},
	{Kept, "undoing never punishes anyone again", `application.approve joining.approve moderation.removeTimeout moderation.unban
		moderation.undeafen moderation.unmute moderation.withdrawWarning raid.release`},

	{Own, "account and logins", `account.addAuthenticator account.beginAuthenticator account.delete account.erase account.password
		account.removeAuthenticator account.removePasskey account.renamePasskey account.replaceBackupCodes account.reset arrival.erase
		calendarFeed.create calendarFeed.revoke email.cancel email.confirm email.remove email.resetPassword email.set placeholder.claim
		profile.update push.removeDevice push.subscribe push.unsubscribe session.logout session.refresh session.revoke
		account.setUsername session.revokeOthers sso.finishOwn sso.unlink`},
	{Own, "content and bots", `bot.delete bot.resetToken bot.update clip.delete clip.update command.delete command.save command.set
		dm.update file.delete interaction.answer interaction.deleteAnswer interaction.editAnswer message.edit poll.vote reaction.remove
		replay.stop upload.discard`},
	{Own, "relations", `block.add block.remove channelmember.leave dm.leave friend.cancel friend.decline friend.remove member.leave
		nickname.setOwn role.drop role.take scheduledEvent.setInterest thread.unsubscribe`},
	{Own, "applications", `application.submit application.withdraw`},
	{Own, "settings and marks", `appearance.update community.mute community.unmute dm.close dm.mute dm.pin dm.reopen dm.unmute
		email.setLanguage email.setSummary language.set notification.clear notification.delete notification.deleteOverride
		notification.dismiss notification.read notification.readAll notification.readThread notification.setOverride
		notification.updateSettings post.markAllRead post.markRead preference.arrange preference.mute preference.unmute
		preference.update presence.set privacy.set privateAnswer.dismiss push.markRead receipt.mark receipt.markCommunity
		receipt.markUnread reminder.dismiss reminder.read reminder.readAll saved.remove saved.set staffMessage.read staffMessage.readAll
		dictionary.remove receipt.markChannels`},

	{Nothing, "it adds", `account.addPasskey alias.addMember alias.create attachment.add automod.create bot.add bot.create
		category.create channel.create channelmember.add clip.share community.create communityInvite.create dm.addMembers dm.create
		dm.send emoji.create file.upload forum.create friend.accept friend.request import.append import.create import.discord
		import.part import.semaphore instanceRole.assign instanceRole.create interaction.followUp invite.accept invite.create
		joining.accept member.add message.forward message.pin message.send moderation.addNote onboarding.setup poll.create post.create
		report.appeal report.inquiry
		reaction.add replay.capture replay.captureAsync report.message report.user role.assign role.create scheduledEvent.create
		sound.create
		thread.addFollower thread.reply thread.subscribe upload.append upload.create upload.finish user.approve user.register
		dictionary.add guard.add sticker.create webhook.create`},
	{Nothing, "it restores", `audit.undo channel.restore community.restore member.rejoin report.grant trash.restore user.restore`},
	{Nothing, "it logs in", `account.beginPasskey arrival.startErasure email.forgotPassword session.authorizeDesktop session.login
		session.passkey session.passkeyChallenge session.reauthChallenge session.reauthenticate session.redeemDesktopCode
		session.secondFactor sso.login sso.start sso.startOwn`},
	{Nothing, "it reads or tests", `automod.dryRun command.list debug.emit email.test import.discordBot member.describe message.find
		message.range notification.test placeholder.get poll.list privateAnswer.list push.debug push.test role.ofMembers storage.recount
		thread.inCommunity user.acquaintances user.evasionHints user.staff voice.test webhook.listForServerBan webhook.test`},
	{Nothing, "its effect isn't stored", `command.complete command.use component.use modal.submit node.drain replay.start typing.show
		replay.snapshot
		voice.deafen voice.deafenGroup voice.declineGroup voice.disconnect voice.join voice.leave voice.leaveGroup voice.move
		voice.pulse voice.raiseHand voice.refresh voice.refreshGroup voice.reportFailure voice.setSpeaker voice.token
		voice.tokenGroup voice.remove`},
}

// Losses has the declarations by the names of the operations.
var Losses = func() map[string]Loss {
	losses := map[string]Loss{}
	for _, d := range declarations {
		for name := range strings.FieldsSeq(d.operations) {
			losses[name] = d.loss
		}
	}
	return losses
}()
