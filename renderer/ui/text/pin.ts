/** The strings for a new PIN, for every form that sets one. */
export const pinText = {
  pin: 'PIN',
  pinHint: 'Four to eight digits. Five wrong tries lock it; a new PIN unlocks it.',
  wrong: 'Type four to eight digits.',
}
