import { expect, it } from 'vitest'
import { mailedTwice } from './outside'

it.each([
  ['before the other tills were killed, and again after the restore', [5_000, 30_000], 1],
  ['by the till that is away, and again by one that cannot know', [15_000, 30_000], 0],
  ['twice by the till that is away', [15_000, 16_000], 1],
  ['twice after the restore', [15_000, 30_000, 40_000], 1],
])('an email that is sent %s', (_, times, doubled) => {
  const mails = times.map(at => ({ key: 'refund', at }))
  const ages = [2_000, 20_000, 50_000].map(endedAt => ({ endedAt }))
  expect(mailedTwice({ mails, leftAloneAt: [10_000], ages })).toHaveLength(doubled)
})
