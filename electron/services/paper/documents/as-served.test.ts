import { expect, it } from 'vitest'
import type { Order } from '#shared/orders/order'
import type { ReplicaState } from '../../../data/replica'
import { asServed } from './as-served'

const state = { staff: new Map([['nora', { name: 'Nora Keane' }]]) } as unknown as ReplicaState
const paidIn = (operationId: string) =>
  ({
    terminalId: 'T01',
    seller: 'aoife',
    sellerName: 'Aoife Sexton',
    payments: [{ paymentId: `${operationId}.0`, receipt: 'T01-R000001' }],
    steps: [{ operationId: 'collected', by: 'nora' }],
  }) as Order

it('names the person who took the money on a receipt', () => {
  expect(asServed(state, paidIn('collected')).sellerName).toBe('Nora Keane')
  expect(asServed(state, paidIn('sale')).sellerName).toBe('Aoife Sexton')
})

it('keeps the seller when someone else takes a further payment, unless the first was a deposit', () => {
  const [sale, later] = [paidIn('sale'), paidIn('collected')]
  const then = (first: Order['payments']) =>
    asServed(state, { ...sale, payments: [...first, ...later.payments] })
  expect(then(sale.payments).sellerName).toBe('Aoife Sexton')
  expect(then(sale.payments.map(payment => ({ ...payment, isDeposit: true }))).sellerName).toBe('Nora Keane')
})
