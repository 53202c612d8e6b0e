import { expect, it } from 'vitest'
import { catalogues } from '#shared/languages/all'
import { wordedIn } from '#shared/languages/wording'
import { addClaim, noFacts } from '../reading/facts'
import { violationsOf } from '../rule'
import { leaseRules } from './leases'

// etcd deletes a lease together with its keys, so a real cluster cannot be made to break this rule.
it('finds baskets and holds on an expired lease', () => {
  const facts = noFacts()
  const line = { eventId: 'e', areaId: 'a', slot: 7, ticketType: 't', priceType: 'adult' }
  for (const [basketId, leaseId] of [
    ['dead', '100'],
    ['alive', '200'],
  ]) {
    const key = `basket:T01:${basketId}`
    facts.baskets.set(key, { key, claimState: 'hold', keeps: [], byHand: [], currency: 'EUR', leaseId })
  }
  addClaim(facts, {
    key: 'claim:e:a:000007',
    ...line,
    state: 'hold',
    createRevision: 1,
    owner: 'basket:T01:dead',
    leaseId: '100',
  })
  facts.leasesOver.add('100')

  const violations = violationsOf(leaseRules, facts)
  expect(violations).toMatchObject([
    {
      rule: 'lease-over',
      keys: ['basket:T01:dead', 'claim:e:a:000007'],
      detail: 'lease 100 has expired, but these keys still exist',
    },
  ])
  expect(violations.map(({ message }) => wordedIn(catalogues.de, message))).toEqual([
    'Lease 100 ist abgelaufen, doch sie sind noch da',
  ])
})
