export const signingText = {
  title: 'This till’s signing device',
  kind: 'Receipts and Z reports are signed by',
  kinds: { none: 'No device', 'stand-in': 'A test device', 'silent-stand-in': 'A test device that fails' },
  hints: {
    none: 'No certified device is supported yet.',
    'stand-in': 'For testing only. Its signatures are not legally valid.',
    'silent-stand-in': 'Sales continue, and each receipt is marked as not signed.',
  },
}
