import { expect, it } from 'vitest'
import { memoryStorage } from '../../testing/memory'
import type { Notice } from '../rules/notices'
import { createTillStore } from '../till-store'
import { dropForeignGoods } from './foreign-goods'

it.each([
  [undefined, 1],
  ['EUR', 1],
  ['CHF', 0],
])('with tickets in %s, keeps %i euro gift card and warns if it is removed', (currency, staying) => {
  const till = createTillStore(memoryStorage())
  till.setState({ goods: [{ kind: 'gift', code: 'G1', priceMinor: 20_00, currency: 'EUR' }] })
  const notices: Notice[] = []
  dropForeignGoods(till, currency, notice => notices.push(notice))
  expect(till.getState().goods).toHaveLength(staying)
  expect(notices).toHaveLength(1 - staying)
})
