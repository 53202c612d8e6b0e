import { keyspace } from '../../keyspace'
import { auditPart } from '../../keyspace/audit-chain'
import type { Facts } from '../reading/facts'
import { restOf, sumOf, turnoverOf } from '../reading/sums'
import type { Rule } from '../rule'
import type { Link } from './trail'

const postingBalance: Rule<Link> = {
  name: 'posting-balance',
  sentence: "A posting's money is its tickets, goods, fees and rounding, plus what is held for the customer.",
  *findings({ record: { key, value } }) {
    const { posting } = value
    if (!posting) return
    const dueMinor = turnoverOf(posting) + posting.roundingMinor + posting.heldMinor
    if (sumOf(posting.money) !== dueMinor)
      yield { keys: [key], detail: `${sumOf(posting.money)} changed hands for ${dueMinor}` }
  },
}

const runningTotal: Rule<Link> = {
  name: 'running-total',
  sentence: "A posting's running total is that of its terminal's posting before, plus its own turnover.",
  *findings({ record: { key, value }, running }) {
    const { posting, terminalId } = value
    if (!posting) return
    const dueMinor = (running.get(`${terminalId} ${posting.currency}`) ?? 0) + turnoverOf(posting)
    if (posting.runningMinor !== dueMinor)
      yield { keys: [key], detail: `its running total is ${posting.runningMinor}, and should be ${dueMinor}` }
  },
}

/** Checked for each audit record as it is read. */
export const postingLinkRules = [postingBalance, runningTotal]

const postingStint: Rule<Facts> = {
  name: 'posting-stint',
  sentence:
    'A posting that names a shift is among the audit records that this shift has noted for its report.',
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
          yield { keys, detail: `shift ${number} has noted it ${times} times` }
        }
      }
    }
  },
}

const orderPostings: Rule<Facts> = {
  name: 'order-postings',
  sentence:
    "An order's postings add up to its money by each method, and to what it has earned, unless an older release or a " +
    'restore had a part in it.',
  *findings({ drawers: { orderSums } }) {
    for (const [key, sums] of orderSums) {
      const rest = restOf(sums)
      if (rest) yield { keys: [key], detail: `its postings, less the order, leave ${rest}` }
    }
  },
}

export const postingRules = [postingStint, orderPostings]
