import { count, counted } from './format'

/** Customer-facing text for verification codes, passwords and waiting lists. */
export const accountWords = {
  codeLetter: {
    subject: (code: string) => `${code} is your code`,
    use: {
      address: 'Enter this code to confirm your email address:',
      password: 'Enter this code to set your account password:',
    },
    lasts: (minutes: number) =>
      `The code can be used once and expires in ${counted(minutes, 'minute')}. Do not share it with anyone. Our staff will never ask for it.`,
    why: 'You are receiving this email because someone entered your address for an account with us. If it was not you, you can ignore this email.',
  },
  passwordLetter: {
    subject: 'Your password has been changed',
    says: 'Your account password has been changed. If you did not change it, choose “Forgot your password?” to set a new one, and contact the box office.',
    why: 'You are receiving this email because you have an account with us.',
  },
  mailedCode: {
    title: 'Check your email',
    form: { address: 'Confirm your address', password: 'Set your password' },
    does: { address: 'Confirm', password: 'Save and sign in' },
    sent: 'We are sending a code to:',
    sentIfKnown: 'If this address is on our records, we will send a code to:',
    known:
      'This address is already on our records. To confirm that it is yours, enter the code we are sending to:',
    code: 'Code from the email',
    hint: 'If the email does not arrive, check your spam folder.',
    digits: (n: number) => `Please enter your ${n}-digit code.`,
    again: 'Send again',
    sentAgain: 'We are sending the code again.',
    later: 'Not now',
    confirmed: { what: 'Your address is confirmed.', next: 'We can now email you about your tickets.' },
    unconfirmed: 'Your address has not been confirmed yet.',
    untilThen:
      'We cannot email you about your tickets until you confirm it. If the address is wrong, you can change it under “Profile”.',
  },
  credentials: {
    forgot: 'Forgot your password?',
    forgotHow: 'We will email you a code so that you can set a new one.',
    sendCode: 'Send a code',
    back: 'Back to sign-in',
    present: 'Current password',
    newPassword: 'New password',
    changePassword: 'Change password',
    changed: 'Your password has been changed, and you have been signed out on your other devices.',
    changeAddress: 'Change email address',
    newAddress: 'New email address',
    sameAddress: 'This is already your email address.',
  },
  waitingList: {
    title: 'Waiting list',
    what: 'If tickets become available, we will reserve them for the next person on the list and email them. There is no obligation to buy.',
    whenBack: 'We will let you know when tickets are available again.',
    howMany: 'Number of tickets',
    join: 'Join the waiting list',
    waits: (position: number, n: number) =>
      `You are number ${count(position)} on the list, waiting for ${counted(n, 'ticket')}.`,
    offered: 'Tickets have become available and are reserved for you.',
    answerBy: (moment: string) =>
      `Please reply by ${moment}. After that, the tickets will go to the next person on the list.`,
    accept: 'I am coming',
    accepted: 'Thank you for confirming that you are coming.',
    collectBy: (moment: string) => `Please pay for and collect your tickets by ${moment}.`,
    show: 'Show my reservation',
    leave: 'Leave the waiting list',
    decline: 'Decline the tickets',
    sure: 'Give up your place on the list?',
    stay: 'No, keep it',
    leaveNow: 'Yes, give it up',
    refused: {
      listed: {
        what: 'You are already on this waiting list.',
        next: 'We will email you if tickets become available.',
      },
      changed: { what: 'Availability has just changed.', next: 'Please check again.' },
      closed: {
        what: 'You cannot join this waiting list here at the moment.',
        next: 'Please ask at the box office.',
      },
    },
  },
}
