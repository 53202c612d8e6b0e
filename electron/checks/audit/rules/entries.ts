import { coded } from '#shared/languages/coded'
import type { AuditRule } from '../rule'

interface AuditDoorEntry {
  key: string
  value: { passages: readonly { scanId: string }[] }
}

const scanOnce: AuditRule<AuditDoorEntry> = {
  name: 'scan-once',
  *findings({ key, value: { passages } }) {
    if (new Set(passages.map(({ scanId }) => scanId)).size < passages.length)
      yield { keys: [key], detail: coded.finding.scanTwice() }
  },
}

/** The rules checked for each entry as it is read. */
export const entryRules = [scanOnce]
