import { coded } from '#shared/languages/coded'
import type { Facts } from '../reading/facts'
import type { AuditRule } from '../rule'

export const monthSeal: AuditRule<Facts> = {
  name: 'month-seal',
  *findings({ months, monthRecords }) {
    for (const [key, hash] of months)
      if (!monthRecords.some(record => record.subject === key && record.hash === hash))
        yield { keys: [key], detail: coded.finding.hashUnrecorded() }
    for (const { key, subject } of monthRecords)
      if (!months.has(subject)) yield { keys: [key], detail: coded.finding.noMonth() }
  },
}
