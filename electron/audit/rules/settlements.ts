import { coded } from '#shared/languages/coded'
import type { Facts } from '../reading/facts'
import type { Rule } from '../rule'

const settlementSeal: Rule<Facts> = {
  name: 'settlement-seal',
  *findings({ drawers: { settlements, settlementRecords } }) {
    const unmatched = new Map(settlementRecords)
    for (const { key, value, isSealed } of settlements) {
      if (!isSealed) yield { keys: [key], detail: coded.finding.hashWrong() }
      if (!unmatched.delete(value.hash)) yield { keys: [key], detail: coded.finding.hashUnrecorded() }
    }
    for (const key of unmatched.values()) yield { keys: [key], detail: coded.finding.noSettlement() }
  },
}

const settlementOrder: Rule<Facts> = {
  name: 'settlement-order',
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
      if (!follows) yield { keys: [key], detail: coded.finding.gapBefore() }
      if (events.some(event => (numberOf.get(event) ?? number) !== number))
        yield { keys: [key], detail: coded.finding.settledTwice() }
      for (const event of events) numberOf.set(event, number)
      last = value
    }
  },
}

const settlementSums: Rule<Facts> = {
  name: 'settlement-sums',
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
      if (!addsUp) yield { keys: [key], detail: coded.finding.sumsWrong() }
      const due = value.paidBy === 'cash' && dueMinor !== 0 ? `${dueMinor} ${currency}` : undefined
      if (paidOut.get(value.movement ?? 0) !== due) yield { keys: [key], detail: coded.finding.safeDiffers() }
    }
  },
}

export const settlementRules = [settlementSeal, settlementOrder, settlementSums]
