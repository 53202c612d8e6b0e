import { expect, it } from 'vitest'
import { Refusal } from '#shared/contract/refusals'
import { coded } from '#shared/languages/coded'
import { toOrpc } from '../base'
import { told } from './told'

it('gives an API client the English text of a message rather than its code', () => {
  const refusal = new Refusal('LIMIT_EXCEEDED', { name: coded.thing.oneBasket(), limit: 50 })
  expect(told(toOrpc(refusal)).body).toEqual({
    code: 'LIMIT_EXCEEDED',
    message: 'The limit for one basket is 50.',
    next: 'Choose fewer, or do the rest separately.',
    details: { name: 'one basket', limit: 50 },
  })
})
