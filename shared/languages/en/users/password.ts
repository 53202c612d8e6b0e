export const passwordText = {
  title: 'Change your password',
  password: 'New password',
  passwordHint: 'At least 8 characters.',
  repeat: 'Repeat the new password',
  differs: 'The two passwords do not match.',
  save: 'Change password',
  cancel: 'Cancel',
  done: 'Your new password works at every till.',
  doneHint: 'You have been signed out everywhere else.',
}
