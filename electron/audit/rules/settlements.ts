import type { Facts } from '../reading/facts'
import type { Rule } from '../rule'

const settlementSeal: Rule<Facts> = {
  name: 'settlement-seal',
  sentence:
    "A settlement's hash seals all that it says and is in the audit trail, and no settlement is gone.",
  *findings({ drawers: { settlements, settlementRecords } }) {
    const unmatched = new Map(settlementRecords)
    for (const { key, value, isSealed } of settlements) {
      if (!isSealed) yield { keys: [key], detail: 'its hash is not that of what it says' }
      if (!unmatched.delete(value.hash)) yield { keys: [key], detail: 'no audit record has its hash' }
    }
    for (const key of unmatched.values()) yield { keys: [key], detail: 'its settlement is not there' }
  },
}

const settlementOrder: Rule<Facts> = {
  name: 'settlement-order',
  sentence:
    'Settlements and their supplements are numbered without gaps, but for those a record leaves out, and no event is in two settlements.',
  *findings({ drawers: { settlements, skipped } }) {
    const after = (series: string, n: number): number => {
      const gap = skipped.find(({ of, from }) => of === series && from === n + 1)
      return gap ? after(series, gap.to) : n + 1
    }
    const numberOf = new Map<string, number>()
    let last = { number: 0, supplement: 0 }
    for (const { key, value } of settlements) {
      const { number, supplement, lines, currency } = value
      const events = lines.map(({ eventId }) => `${eventId} ${currency}`)
      const follows =
        supplement === 0
          ? number === after('lastSettlement', last.number)
          : number === last.number && supplement === after(String(number), last.supplement)
      if (!follows) yield { keys: [key], detail: 'the number before it is missing' }
      if (events.some(event => (numberOf.get(event) ?? number) !== number))
        yield { keys: [key], detail: 'has an event of another settlement' }
      for (const event of events) numberOf.set(event, number)
      last = value
    }
  },
}

const settlementSums: Rule<Facts> = {
  name: 'settlement-sums',
  sentence:
    "A settlement's sums follow from its events, its share and its costs, and in cash the safe has moved exactly what is due.",
  *findings({ drawers: { settlements, movements } }) {
    const paidOut = new Map(movements.map(({ number, toOrganiser }) => [number, toOrganiser]))
    let whole = { number: 0, shareBasisPoints: 0, netMinor: 0, shareMinor: 0 }
    for (const { key, value } of settlements) {
      const { number, lines, currency, shareBasisPoints, netMinor, shareMinor, costsMinor, dueMinor } = value
      if (number !== whole.number) whole = { number, shareBasisPoints, netMinor: 0, shareMinor: 0 }
      whole.netMinor += netMinor
      whole.shareMinor += shareMinor
      const addsUp =
        lines.every(({ gross, fees, tax, net }) => net === gross - fees - tax) &&
        netMinor === lines.reduce((sum, { net }) => sum + net, 0) &&
        whole.shareMinor === Math.round((whole.netMinor * whole.shareBasisPoints) / 10_000) &&
        dueMinor === shareMinor - costsMinor
      if (!addsUp) yield { keys: [key], detail: 'its sums do not add up' }
      const due = value.paidBy === 'cash' && dueMinor !== 0 ? `${dueMinor} ${currency}` : undefined
      if (paidOut.get(value.movement ?? 0) !== due)
        yield { keys: [key], detail: 'the safe has moved another sum' }
    }
  },
}

export const settlementRules = [settlementSeal, settlementOrder, settlementSums]
