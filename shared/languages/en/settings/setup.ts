import { bytes } from '../format'

export const setupText = {
  title: 'Set up this till',
  intro: 'Five short steps. You can skip any of them, and come back under Manage → This till.',
  steps: { house: 'House', tax: 'Tax', printer: 'Printer', scanner: 'Scanner', computer: 'Computer' },
  changeVenue: 'Change its details',
  safe: 'Before the first shift, record the cash in your safe under Drawer → Safe → Cash in.',
  firstHall: 'Draw your hall',
  firstEvent: 'Create an event',
  secondTill: 'Invite a second till',
  tryOut: {
    title: 'Try it out',
    ticket: 'Print a test ticket',
    ticketAsPdf: 'Test ticket as PDF',
    printed: 'The test ticket was sent. Keep it for the scanner.',
    drawer: 'Open the drawer',
    reason: 'Test while setting up',
    opened: 'The command was sent. If the drawer stays shut, check its lock and its cable to the printer.',
    notOpened: 'The printer does not answer, so the drawer stayed shut. Check its power, cable and address.',
  },
  scanner: {
    field: 'Click here, then scan the test ticket',
    hint: 'The scanner must work as a keyboard. Most do as they are delivered.',
    heard: {
      right: { what: 'The scanner works', next: 'A scanned ticket opens its order on any screen.' },
      layout: {
        what: 'The scanner types wrong characters',
        next: 'Reset it with the code in its manual, or set it to this computer’s keyboard layout.',
      },
      slow: {
        what: 'The keys came too slowly for a scanner',
        next: 'If you scanned, turn off the scanner’s delay between characters. Its manual has a code for that.',
      },
      other: {
        what: 'A code arrived, but not the test ticket’s',
        next: 'Scan the test ticket from step 3.',
      },
    },
  },
  computer: {
    again: 'Check again',
    clock: (now: string) => `The clock shows ${now}`,
    clockIsSet: 'It is set automatically.',
    clockIsNotSet:
      'Compare it with a phone, and turn on automatic time. A wrong clock books sales on the wrong day, and keeps other tills out.',
    clockIsUnknown:
      'The till could not check whether it is set automatically. Compare it with a phone, and check the system’s settings.',
    disk: (free: number) => `${bytes(free)} are free`,
    diskIsEnough: 'That is enough. A full disk would stop selling.',
    diskIsShort: 'A full disk stops selling. Delete or move files until 5 GB are free.',
    noFirewall: 'No firewall is blocking other tills',
    noFirewallNext:
      'If a second till cannot join, check whether the network keeps computers apart, as guest Wi-Fi does.',
    firewallIsUnknown: 'The firewall could not be checked',
    firewallIsUnknownNext: 'If a second till cannot join, allow incoming connections on this computer.',
    staysAwake: 'This computer stays awake while other tills depend on it',
    staysAwakeNext: 'Closing a laptop’s lid or choosing Sleep still puts it to sleep.',
    sleepIsUnknown: 'The till may not be able to keep this computer awake',
    sleepIsUnknownNext:
      'If other tills will depend on it, turn off automatic sleep in the system’s power settings.',
    firewall: (name: string) => `The firewall (${name}) may keep a second till out`,
    firewallCommand: 'This till sells anyway. Let each other till in by its IP address:',
    firewallProgram: 'This till sells anyway. For other tills, allow incoming connections to this program:',
  },
}
