export const keptOutText = {
  title: 'This till cannot reach the house’s data',
  since: (at: string) => `Since ${at}. It keeps trying and continues by itself.`,
  nodes: 'What is wrong',
  code: 'Connect with a new code',

  inviter: {
    title: 'Has the other computer a new address?',
    host: 'Its address or name',
    hint: 'You find it there under Cluster → Tills. No new code is needed.',
    wrong: 'Such as 10.0.0.7 or foyer.local.',
    submit: 'Connect',
  },
}
