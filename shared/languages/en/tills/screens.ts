export const tillsText = {
  title: 'Tills and updates',
  intro: 'All tills connected to this cluster',
  list: 'Tills in this cluster',
  own: 'this till',
  running: 'running',
  version: (version = '0.3.0 or older') => `version ${version}`,
  stopped: 'not running',
  unknown: 'unknown',
  shutOut: 'access revoked',
  silent: 'unreachable',
  waiting: 'invited, not started yet',
  invited: (when: string) => `invited ${when}`,
  renewing: 'will get a new certificate when it next runs',
  until: (day: string) => `certificate valid until ${day}`,
  unreachable: (address: string, now: readonly string[]) =>
    `This till last connected at ${address} and is now looking for this computer by name. If it does not reconnect, enter ${now.join(' or ')} on its screen.`,

  renameTill: (till: string) => `Rename ${till}`,
  name: 'Name',
  nameHint: 'For example, its location',
  noName: 'Enter a name of up to 80 characters.',
  save: 'Save',
  cancel: 'Cancel',

  renew: (till: string) => `Renew the certificate for ${till}`,

  revoke: 'Revoke access…',
  revokeTill: (till: string) => `Revoke access for ${till}…`,
  warning: (till: string) =>
    `${till} will stop selling immediately and will need a new invitation to reconnect. Its past sales are not affected. If the computer was stolen, also revoke its ticket key under Manage → Sales rules.`,
  confirm: (till: string) => `Revoke access for ${till}`,
  keep: 'Cancel',

  switchOn: {
    title: 'Enable the new features in this version?',
    why: 'The release notes in the manual list them. Update all tills first, because tills on an older version will no longer be able to sell. You can also do this later under Cluster → Tills and updates.',
    now: 'Enable',
    later: 'Later',
  },
  level: {
    title: 'New features',
    below:
      'Some features are disabled because tills on an older version would misread their data. Enable them once all tills have been updated.',
    reached: 'All features are enabled.',
    above: 'The venue is using a newer version. This till cannot sell until you update it.',
    older: (tills: readonly string[]) => `Still on an older version: ${tills.join(', ')}.`,
    ask: 'Enable new features…',
    warning:
      'Selling will not be interrupted, but you will no longer be able to downgrade any till to an older version.',
    stopped: (tills: readonly string[]) => `Not running, and possibly not updated: ${tills.join(', ')}.`,
    confirm: 'Enable now',
  },

  anotherTill: {
    title: 'Another till on this computer',
    intro:
      'Run this command in the application’s folder. It opens a second till, which can sell as long as this one is running.',
    folder: 'Each till needs its own data folder. For a third till, replace the 2 with a 3.',
    copy: 'Copy the command',
    copied: 'Copied',
  },

  invite: {
    title: 'Invite a till',
    intro:
      'Another computer on this network can join as a till over an encrypted connection. It needs an invitation code, which can be used once and is valid for 30 minutes.',
    stays:
      'Will the new computer stay at the venue on a wired connection? If so, it can keep a copy of all data.',
    keepsData: 'Yes, keep a copy on it',
    onlySells: 'No, use it only for selling',
    address: 'Address of this computer',
    submit: 'Create a code',
    elsewhere: 'To invite a till, open this page on a computer that stores the venue’s data.',
    noNetwork: 'This computer has no network connection. Connect it to the other tills’ network first.',
    code: 'Code',
    how: 'Enter this code on the other computer, either on its welcome screen or under Cluster → Cluster connection.',
    left: (time: string) => `Valid for another ${time}`,
    copy: 'Copy the code',
    copied: 'Copied',
    withdraw: 'Cancel the code',
    ended: {
      joined: { title: 'A till has joined.', next: 'It can sell as soon as it has restarted.' },
      over: { title: 'The last code has expired.', next: 'It was not used. Create a new one.' },
      guessed: {
        title: 'The last code was cancelled after five wrong attempts.',
        next: 'Create a new one, and find out who was trying to join.',
      },
    },
  },
}
