/** Text for signing in as one of the demo's users. */
export const tourText = {
  tours: {
    cashier: { title: 'Sell tickets', says: 'Choose seats and take payment in three clicks.' },
    manager: { title: 'See revenue', says: 'See live charts of sales for today and this season.' },
    admin: { title: 'Check the cluster', says: 'Review its health, backups and fault tolerance.' },
  },
  /** For a demo user whose password was changed. */
  typeIt: (name: string) => `${name}’s password was changed.`,
  typeItNext: 'Enter it on the right.',
  signInAs: (name: string) => `Sign in as ${name}`,
}
