export const keptOutText = {
  title: 'This till cannot connect to the venue’s data',
  since: (at: string) => `Disconnected since ${at}. The till will keep trying and reconnect automatically.`,
  nodes: 'Problem details',
  code: 'Connect with a new code',

  inviter: {
    title: 'Has the other computer’s address changed?',
    host: 'IP address or computer name',
    hint: 'You can find this under Cluster → Tills and updates on that computer. You do not need a new code.',
    wrong: 'Enter an address or name, such as 10.0.0.7 or foyer.local.',
    submit: 'Connect',
  },
}
