import { number } from "../format";

export const poll = {
  question: "Question",
  answer: (position: number) => `Answer ${position}`,
  addAnswer: "Add answer",
  removeAnswer: (position: number) => `Remove answer ${position}`,
  addEmoji: (position: number) => `Add emoji to answer ${position}`,
  removeEmoji: (position: number) => `Remove emoji from answer ${position}`,
  duration: "Duration",
  allowMultiple: "Allow multiple answers",
  createNote: "Everyone in this conversation can see who voted for what. You can't edit a poll after creating it.",

  selectOne: "Select one answer",
  selectMany: "Select one or more answers",
  votes: (count: number) => (count === 1 ? "1 vote" : `${number(count)} votes`),
  voters: (count: number) => (count === 1 ? "1 voter" : `${number(count)} voters`),
  ends: (relativeTime: string) => `Ends ${relativeTime}`,
  finalResults: "Final results",
  viewVotes: "View votes",
  votesTitle: "Votes",
  answerLabel: "Answer",
  noVotes: "No votes",
  end: "End poll",
  endTitle: "End poll?",
  endNote: "No one can vote anymore, and the results will be announced. This can't be undone.",

  winner: (answer: string, count: number) =>
    count === 1 ? `Winner: ${answer} (1 vote)` : `Winner: ${answer} (${count} votes)`,
  tie: (answers: string, count: number) =>
    count === 1 ? `Tie: ${answers} (1 vote)` : `Tie: ${answers} (${count} votes)`,
  viewPoll: "View poll",
};
