import { put } from '../../../cluster/etcd/txn'
import { edited } from './business'
import { adultMinor, type NamedCorruption, orderIdOf } from './corruption'

/** A gift card worth 20.00 that claims to have been sold in this order. */
const giftOf = (orderKey: string) =>
  put(
    'gift:G1',
    JSON.stringify({
      v: 1,
      balanceMinor: 20_00,
      issuedMinor: 20_00,
      currency: 'EUR',
      orderId: orderIdOf(orderKey),
    }),
  )

/** Vouchers, gift cards and merchandise that are inconsistent with their orders. */
export const corruptGoods: NamedCorruption[] = [
  [
    'a voucher used more often than orders say',
    () => ({
      plant: [
        put('voucher:TEN', '{"v":1,"name":"Ten","discount":{"kind":"amount","amountMinor":1000},"uses":1}'),
      ],
      found: ['voucher-uses voucher:TEN'],
    }),
  ],
  [
    'an order with a voucher that is not there',
    b => ({
      plant: [
        edited(b, b.last, {
          'discounts.0': { name: 'Ten', amountMinor: 10_00, code: 'TEN' },
          'fees.0': { name: 'Counter', amountMinor: 10_00 },
        }),
      ],
      found: [`voucher-uses voucher:TEN ${b.last}`],
    }),
  ],
  [
    'a gift with less on it than is left',
    b => ({
      plant: [
        put('gift:G1', '{"v":1,"balanceMinor":1000,"issuedMinor":9000,"currency":"EUR"}'),
        edited(b, b.last, { 'payments.0.method': 'gift', 'payments.0.reference': 'G1' }),
      ],
      found: [`gift-balance gift:G1 ${b.last}`],
    }),
  ],
  [
    'goods that are not in the total',
    b => ({
      plant: [edited(b, b.last, { goods: [{ kind: 'article', priceMinor: 3_00 }] })],
      found: [`order-total ${b.last}`],
    }),
  ],
  [
    'a gift card that was sold for less than is on it',
    b => ({
      plant: [
        giftOf(b.last),
        edited(b, b.last, {
          'lines.0.priceMinor': adultMinor - 10_00,
          goods: [{ kind: 'gift', code: 'G1', priceMinor: 10_00 }],
        }),
      ],
      found: [`gift-sold gift:G1 ${b.last}`],
    }),
  ],
  [
    'a gift card that its order has not paid',
    b => ({ plant: [giftOf(b.last)], found: [`gift-sold gift:G1 ${b.last}`] }),
  ],
]
