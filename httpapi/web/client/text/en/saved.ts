/** Saved messages, and the reminders of messages and events. */
export const saved = {
  title: "Saved messages",
  save: "Save for later",
  wasSaved: "Message saved",
  remove: "Remove from saved",
  wasRemoved: "Removed from saved messages",
  emptyTitle: "No saved messages yet",
  emptyText: "Choose “Save for later” or “Remind me” in a message's menu. Only you can see this list.",
  unavailable: "This message was deleted, or you no longer have access to it.",
  showMore: "Show more",

  remindMe: "Remind me",
  remindAgain: "Remind me again",
  changeReminder: "Change reminder",
  removeReminder: "Remove reminder",
  presets: {
    in20Minutes: "In 20 minutes",
    in1Hour: "In 1 hour",
    in3Hours: "In 3 hours",
    tomorrow: "Tomorrow",
    nextMonday: "Next Monday",
  },
  customTime: "Custom time",
  dateAndTime: "Date and time",
  setReminder: "Set reminder",
  reminderSet: (time: string) => `Reminder set for ${time}`,
  reminderAt: (time: string) => `Reminder: ${time}`,
  problems: {
    past: "Choose a time in the future.",
    tooFar: "Choose a time within the next year.",
    skipped: "The clocks skip this time for daylight saving. Choose another.",
  },

  reminders: "Reminders",
  kinds: {
    message: "Reminder",
    eventSoon: "Event starting",
    eventMoved: "Event rescheduled",
    eventCanceled: "Event canceled",
  },
};
