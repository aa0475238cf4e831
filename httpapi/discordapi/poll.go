package discordapi

import (
	"cmp"
	"net/http"
	"strconv"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func init() {
	register(
		route{method: "GET", path: "/channels/{channel}/polls/{message}/answers/{answer}", handle: listVoters},
		route{method: "POST", path: "/channels/{channel}/polls/{message}/expire", handle: endPoll},
	)
}

// maxListedVoters bounds the voters of an answer. Each page reads them all, because Discord orders them by their snowflakes.
const maxListedVoters = 5000

var errNoPoll = discord.NewError(http.StatusBadRequest, 520006, "This message has no poll")

// poll reads {message}, which must have a poll.
func (r *request) poll() (protocol.Message, error) {
	_, m, err := r.message()
	if err == nil && (m.Extra == nil || m.Extra.Poll == nil) {
		err = errNoPoll
	}
	return m, err
}

func listVoters(r *request) (any, error) {
	limit, errLimit := r.pageSize(25, protocol.MaxPage)
	after, errAfter := r.queryID("after", 0)
	m, err := r.poll()
	if err := cmp.Or(errLimit, errAfter, err); err != nil {
		return nil, err
	}
	answer, err := strconv.Atoi(r.params["answer"])
	if err != nil || answer < 1 || answer > len(m.Extra.Poll.Answers) {
		return nil, discord.Invalid("answer_id", "Must be the ID of an answer of the poll.")
	}
	var voters []protocol.UserID
	fields := translate.Fields{"messageId": m.ID, "answer": answer - 1, "limit": protocol.MaxPage}
	for hasMore := true; hasMore && len(voters) < maxListedVoters; {
		page, err := translate.Do[protocol.VoterPage](r.View, protocol.PollVoters, fields)
		if err != nil {
			return nil, err
		}
		for _, voter := range page.Voters {
			voters = append(voters, voter.ID)
		}
		fields["continuationToken"], hasMore = page.ContinuationToken, page.ContinuationToken != ""
	}
	if voters, err = r.UsersAfter(voters, after); err != nil {
		return nil, err
	}
	voters = voters[:min(len(voters), limit)]
	profiles, err := r.Users(voters...)
	users := make([]discord.User, len(voters))
	for i, voter := range voters {
		users[i] = profiles[voter]
	}
	return translate.Fields{"users": users}, err
}

func endPoll(r *request) (any, error) {
	m, err := r.poll()
	if err == nil {
		err = do(r, protocol.PollEnd, translate.Fields{"messageId": m.ID})
	}
	if err != nil {
		return nil, err
	}
	return r.Message(m)
}
