import type { Facts } from '../reading/facts'
import type { Rule } from '../rule'

const settlementSeal: Rule<Facts> = {
  name: 'settlement-seal',
  sentence:
    "A settlement's hash seals all that it says and is in the audit trail, and no settlement is gone.",
  *findings({ drawers: { settlements, settlementRecords } }) {
    const unmatched = new Map(settlementRecords)
    for (const { key, hash, isSealed } of settlements) {
      if (!isSealed) yield { keys: [key], detail: 'its hash is not that of what it says' }
      if (!unmatched.delete(hash)) yield { keys: [key], detail: 'no audit record has its hash' }
    }
    for (const key of unmatched.values()) yield { keys: [key], detail: 'its settlement is not there' }
  },
}

const settlementOrder: Rule<Facts> = {
  name: 'settlement-order',
  sentence:
    'Settlements and their supplements are numbered without gaps, and no event is in two settlements.',
  *findings({ drawers: { settlements } }) {
    const numberOf = new Map<string, number>()
    let last = { number: 0, supplement: 0 }
    for (const own of settlements) {
      const { key, number, supplement, events } = own
      const follows =
        supplement === 0
          ? number === last.number + 1
          : number === last.number && supplement === last.supplement + 1
      if (!follows) yield { keys: [key], detail: 'the number before it is missing' }
      if (events.some(event => (numberOf.get(event) ?? number) !== number))
        yield { keys: [key], detail: 'has an event of another settlement' }
      for (const event of events) numberOf.set(event, number)
      last = own
    }
  },
}

export const settlementRules = [settlementSeal, settlementOrder]
