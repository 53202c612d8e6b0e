import { expect, it } from 'vitest'
import { kindsOf } from './price-kinds'

const kinds = (...names: string[]) => names.map(name => ({ priceType: name, name }))

it('sorts price types in the venue’s order, regardless of when they were added', () => {
  const tickets = [{ prices: kinds('unlisted', 'adult', 'concession') }, { prices: kinds('adult', 'child') }]
  expect(kindsOf(tickets, kinds('adult', 'family', 'child', 'concession'))).toEqual(
    kinds('adult', 'child', 'concession', 'unlisted'),
  )
})
