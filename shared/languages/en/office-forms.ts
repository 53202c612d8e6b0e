export const accountText = {
  username: 'Username',
  password: 'Password',
  own: {
    name: 'Your name',
    usernameHint: 'You will use this to sign in.',
    passwordHint: 'At least 8 characters.',
  },
  another: {
    name: 'Name',
    usernameHint: undefined,
    passwordHint: 'At least 8 characters. They will use this to sign in.',
  },
  problems: {
    nameMissing: 'Enter a name.',
    usernameMissing: 'Choose a username.',
    missing: 'Please fill this in.',
    tooLong: (atMost: number) => `Use no more than ${atMost} characters.`,
    passwordShort: 'Use at least 8 characters.',
    passwordLong: 'Use no more than 200 characters.',
  },
}

/** Text that asks users for their current password before they change their account. */
export const ownPasswordText = {
  present: 'Current password',
  missing: 'Enter your current password.',
  ofDemo: (password: string) => `In the demo it is “${password}”, unless you have changed it.`,
}

/** Text for every form that sets a new PIN. */
export const pinText = {
  pin: 'PIN',
  pinHint: 'Four to eight digits. After five wrong attempts, the PIN is locked until a new one is set.',
  wrong: 'Enter four to eight digits.',
}

export const pathText = {
  browse: 'Browse…',
  example: (path: string) => `For example, ${path}`,
}
