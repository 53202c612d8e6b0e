/** The strings that ask users for their current password before a change to their account. */
export const ownPasswordText = {
  present: 'Your present password',
  missing: 'Type the password you sign in with.',
}
