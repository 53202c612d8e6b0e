import type { DoorEntries, DoorNotice } from '#shared/door/contract'

/** The door data that the gallery shows on other screens. */
export const doorAnswers = {
  'door.notice': { isOffered: false, admitsSalesTo: [] } satisfies DoorNotice,
  'entries.of': {
    tally: { sold: 412, came: 268, inside: 265 },
    heads: 267,
    exceptions: [],
    allowsReentry: true,
    prices: [{ priceType: 'student', name: 'Student', question: '' }],
  } satisfies DoorEntries,
}
