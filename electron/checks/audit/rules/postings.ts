import { coded } from '#shared/languages/coded'
import { keyspace } from '../../../data/keyspace'
import { auditPart } from '../../../data/keyspace/audit-chain'
import type { Facts } from '../reading/facts'
import { restOf, sumOf, turnoverOf } from '../reading/sums'
import type { AuditRule } from '../rule'
import type { AuditTrailLink } from './trail'

const postingBalance: AuditRule<AuditTrailLink> = {
  name: 'posting-balance',
  *findings({ record: { key, value } }) {
    const { posting } = value
    if (!posting) return
    const dueMinor = turnoverOf(posting) + posting.roundingMinor + posting.heldMinor
    if (sumOf(posting.money) !== dueMinor)
      yield { keys: [key], detail: coded.finding.postingUnbalanced(sumOf(posting.money), dueMinor) }
  },
}

const runningTotal: AuditRule<AuditTrailLink> = {
  name: 'running-total',
  *findings({ record: { key, value }, running }) {
    const { posting, terminalId } = value
    if (!posting) return
    const ownMinor = posting.origin?.isOutsideTotal ? 0 : turnoverOf(posting)
    const dueMinor = (running.get(`${terminalId} ${posting.currency}`) ?? 0) + ownMinor
    if (posting.runningMinor !== dueMinor)
      yield { keys: [key], detail: coded.finding.runningTotalWrong(posting.runningMinor, dueMinor) }
    // Z reports leave out the cancelled part, so only a posting outside any shift may add its turnover to it.
    const wasMinor = running.get(`${terminalId} ${posting.currency} cancelled`) ?? 0
    const addedMinor = (posting.cancelledMinor ?? wasMinor) - wasMinor
    const shownMinor = dueMinor - wasMinor
    if (addedMinor !== 0 && (posting.shift || addedMinor !== turnoverOf(posting)))
      yield { keys: [key], detail: coded.finding.runningTotalWrong(shownMinor - addedMinor, shownMinor) }
  },
}

/** The rules checked for each audit record as it is read. */
export const postingLinkRules = [postingBalance, runningTotal]

const postingStint: AuditRule<Facts> = {
  name: 'posting-stint',
  *findings({ drawers: { shifts, postedIn } }) {
    const byNumber = new Map(shifts.map(shift => [shift.number, shift]))
    for (const [number, tills] of postedIn) {
      const { key, stints = [] } = byNumber.get(number) ?? {}
      for (const [till, records] of tills) {
        const own = stints.filter(({ terminalId }) => terminalId === till)
        for (const n of records) {
          const times = own.filter(({ from, to = Infinity }) => from <= n && n <= to).length
          if (times === 1) continue
          const keys = [keyspace.audit.key(till, auditPart(n)), ...(key ? [key] : [])]
          yield { keys, detail: coded.finding.notedTimes(number, times) }
        }
      }
    }
  },
}

const orderPostings: AuditRule<Facts> = {
  name: 'order-postings',
  *findings({ drawers: { orderSums } }) {
    for (const [key, sums] of orderSums) {
      const rest = restOf(sums)
      if (rest) yield { keys: [key], detail: coded.finding.orderLeaves(rest) }
    }
  },
}

export const postingRules = [postingStint, orderPostings]
