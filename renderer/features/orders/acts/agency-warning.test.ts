import { expect, it } from 'vitest'
import type { Order } from '#shared/orders/order'
import { agencyWarning } from './agency-warning'

const paidBy = (amounts: Record<string, number>) =>
  ({
    currency: 'EUR',
    terminalId: 'X00',
    elsewhere: { agency: 'Tixora', tickets: [] },
    payments: Object.entries(amounts).map(([method, amountMinor]) => ({
      method,
      amountMinor,
      status: 'captured',
    })),
    refunds: [],
  }) as unknown as Order

it('says that the venue pays nothing out only if the agency took the whole payment', () => {
  expect(agencyWarning(paidBy({ agency: 40_00 }), 0)).toContain('You pay nothing out')
  const upgraded = paidBy({ agency: 40_00, cash: 36_00 })
  expect(agencyWarning(upgraded, 0)).toContain('you refund any remainder yourself')
  expect(agencyWarning(upgraded, 36_00)).toContain('you refund the remaining €36.00 yourself')
})
