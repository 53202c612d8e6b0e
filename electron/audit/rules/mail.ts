import type { Facts } from '../reading/facts'
import type { Rule } from '../rule'

export const outboxIndex: Rule<Facts> = {
  name: 'outbox-index',
  sentence:
    'An e-mail has its one key in the outbox until it is forgotten, and the outbox has no other keys.',
  *findings({ outbox: { needed, found } }) {
    for (const [entry, key] of needed)
      if (!found.has(entry)) yield { keys: [key], detail: 'is not in the outbox' }
    for (const entry of found) if (!needed.has(entry)) yield { keys: [entry], detail: 'stands for no e-mail' }
  },
}
