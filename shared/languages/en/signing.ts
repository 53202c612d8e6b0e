export const signingText = {
  title: 'This till’s signing device',
  kind: 'Receipts and Z reports are signed by',
  kinds: { none: 'No device', 'stand-in': 'A stand-in', 'silent-stand-in': 'A stand-in that fails' },
  hints: {
    none: 'No certified device is supported yet.',
    'stand-in': 'For trying it out. Its signatures have no legal value.',
    'silent-stand-in': 'Selling goes on, and each receipt says that it is not signed.',
  },
}
