import { coded } from '#shared/languages/coded'
import type { Facts } from '../reading/facts'
import type { AuditRule } from '../rule'

export const outboxIndex: AuditRule<Facts> = {
  name: 'outbox-index',
  *findings({ outbox: { needed, found } }) {
    for (const [entry, key] of needed)
      if (!found.has(entry)) yield { keys: [key], detail: coded.finding.notInOutbox() }
    for (const entry of found) if (!needed.has(entry)) yield { keys: [entry], detail: coded.finding.noMail() }
  },
}
