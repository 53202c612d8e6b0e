export const tillsText = {
  title: 'Tills',
  intro: 'All tills that sell through this cluster',
  list: 'Tills of this cluster',
  hosted: (till: string) => `part of ${till}: sells for guests, programs or the demonstration`,
  own: 'this till',
  running: 'running',
  version: (version = '0.3.0 or older') => `version ${version}`,
  stopped: 'not running',
  unknown: 'not known',
  shutOut: 'shut out',
  silent: 'does not answer',
  waiting: 'invited, not started yet',
  invited: (when: string) => `invited ${when}`,
  renewing: 'gets a new certificate as soon as it runs',
  until: (day: string) => `certificate until ${day}`,
  unreachable: (address: string, now: readonly string[]) =>
    `It last reached this computer at ${address}, and now looks for it by name. If it does not connect, enter ${now.join(' or ')} on its screen.`,

  renameTill: (till: string) => `Rename ${till}`,
  name: 'Name',
  nameHint: 'For example, where it stands',
  noName: 'Enter a name of up to 80 characters.',
  save: 'Save',
  cancel: 'Cancel',

  renew: (till: string) => `Give ${till} a new certificate`,

  revoke: 'Shut out…',
  revokeTill: (till: string) => `Shut out ${till}…`,
  warning: (till: string) =>
    `${till} stops selling at once, and can only return with a new invitation. What it sold stays sold. If the computer was stolen, also revoke its ticket key under Manage → Selling.`,
  confirm: (till: string) => `Shut out ${till}`,
  keep: 'Cancel',

  switchOn: {
    title: 'Switch on what is new in this version?',
    why: 'For example, changing a reservation. Update all tills first: afterwards a till with an older version cannot sell. You can also do it later, under Cluster → Tills.',
    now: 'Switch on',
    later: 'Later',
  },
  level: {
    title: 'What is new in this version',
    below:
      'Some of it is off, because a till with an older version would misread it. Switch it on when all tills are updated.',
    reached: 'Everything is switched on.',
    above: 'The house uses a newer version. Update this till: it cannot sell.',
    older: (tills: readonly string[]) => `Still on an older version: ${tills.join(', ')}.`,
    ask: 'Switch on what is new…',
    warning: 'Selling goes on. Afterwards no till can go back to an older version.',
    stopped: (tills: readonly string[]) => `Not running now, and perhaps not updated: ${tills.join(', ')}.`,
    confirm: 'Switch on now',
  },

  anotherTill: {
    title: 'Another till on this computer',
    intro:
      'Run this command in the application’s folder. It opens a till that sells for as long as this one runs.',
    folder: 'Each till has a data folder of its own: for a third one, replace the 2 by a 3.',
    copy: 'Copy the command',
    copied: 'Copied',
  },

  invite: {
    title: 'Invite a till',
    intro:
      'A till on another computer in this network can sell through this one, over an encrypted connection. It needs a code, which works for one till and for half an hour.',
    stays: 'Does this computer stay in the house, on a cable? Then it keeps a copy of everything.',
    keepsData: 'Yes, the new computer keeps a copy',
    onlySells: 'No, it only sells',
    address: 'Address of this computer',
    submit: 'Create a code',
    elsewhere: 'Invite tills at a computer that keeps the data: open this page there.',
    noNetwork: 'This computer has no network connection. Connect it to the other tills’ network first.',
    code: 'Code',
    how: 'Enter it on the other computer: on its first screen, or under Cluster → Access.',
    left: (time: string) => `Valid for another ${time}`,
    copy: 'Copy the code',
    copied: 'Copied',
    withdraw: 'Cancel the code',
    ended: {
      joined: { title: 'A till has joined.', next: 'It can sell as soon as it has restarted.' },
      over: { title: 'The last code has expired.', next: 'Nobody used it. Create a new one.' },
      guessed: {
        title: 'The last code was cancelled after five wrong attempts.',
        next: 'Create a new one, and find out who tried.',
      },
    },
  },
}
