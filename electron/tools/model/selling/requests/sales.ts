import type { SellingRuleFilter } from '../rules'
import {
  key,
  type ModelBasket,
  type ModelMessage,
  type ModelTxn,
  read,
  type SellingModelState,
  type TerminalName,
} from '../state'
import { commitTxn, looseVoucherTxn, type ModelSale, restOfGroupTxn, sellAtOnceTxn } from '../transactions'
import { begun, certainBasket, isIdle, type ModelRequest, notice, seats, send, typeOf } from './request'

interface SaleRequest {
  voucher?: boolean
  status?: ModelSale['status']
}

/** The id for an attempt at `customer`'s sale, or undefined if the customer has already been served. */
function saleId(
  state: SellingModelState,
  by: TerminalName,
  customer: string,
  keeps: SellingRuleFilter,
): string | undefined {
  const { told } = state.tills[by]
  const tries = Object.keys(told).filter(id => id.split('#')[0] === customer)
  if (tries.some(id => told[id] === 'made')) return undefined
  return tries.length === 0 || keeps('oneIdForASale') ? customer : `${customer}#${tries.length + 1}`
}

/** Pays for the basket. */
export function commit(by: TerminalName, customer: string, request: SaleRequest = {}): ModelRequest {
  const { voucher = false, status = 'sold' } = request
  const how = { sold: 'sells', reserved: 'reserves', paying: 'starts a card payment to sell' }[status]
  return {
    says: `${by} ${how} its basket to ${customer}${voucher ? ' with the voucher' : ''}`,
    begin(state, keeps) {
      const basket = certainBasket(state, by)
      const id = basket && saleId(state, by, customer, keeps)
      if (!basket || !id || (voucher && !voucherLeft(state))) return undefined
      if (status === 'paying' && !keeps('payingOffLease'))
        return state.device[id]
          ? undefined
          : {
              ...state,
              device: { ...state.device, [id]: 'asked' },
              charged: { ...state.charged, [id]: { keeper: key.basket(basket.id), lines: basket.lines } },
            }
      const loose = !keeps('groupInOne') && basket.lines.length > 2
      const sale: ModelSale = {
        id,
        terminal: by,
        status,
        price: basket.price,
        atOnce: false,
        voucher,
        lines: loose ? basket.lines.slice(0, 2) : basket.lines,
        tickets: basket.lines.length,
      }
      const matter = { order: id }
      const waiting = begun(state, by, matter, keeps)
      const txn = commitTxn(keeps, state, sale, basket)
      const next = loose
        ? looseRest(sale, txn, basket)
        : voucher && !keeps('voucherInCommit')
          ? notice('… and redeems the voucher', looseVoucherTxn(state, 1))
          : undefined
      return send(waiting, by, {
        says: this.says,
        txn,
        purpose: {
          step: 'sale',
          matter,
          asked: basket.lines,
          ...(next && { next }),
          ...(status === 'paying' && { asksDevice: true }),
        },
      })
    },
  }
}

const voucherLeft = (state: SellingModelState) => read(state, 'voucher', key.voucher)?.uses === 0

function looseRest(sale: ModelSale, first: ModelTxn, basket: ModelBasket): ModelMessage | undefined {
  const order = first.put.find(({ value }) => value.is === 'order')?.value
  return order?.is === 'order'
    ? notice('… and commits the rest of the group', restOfGroupTxn(sale, order, basket))
    : undefined
}

export function sellAtOnce(by: TerminalName, customer: string, ...slots: number[]): ModelRequest {
  return {
    says: `${by} sells ${seats(slots)} to ${customer} without a basket`,
    begin(state, keeps) {
      const type = typeOf(state)
      const id = isIdle(state, by) ? saleId(state, by, customer, keeps) : undefined
      if (!id || !type || type.cancelled) return undefined
      const matter = { order: id }
      const sale: ModelSale = {
        id,
        terminal: by,
        status: 'sold',
        lines: slots,
        price: type.price,
        atOnce: true,
        voucher: false,
      }
      return send(begun(state, by, matter, keeps), by, {
        says: this.says,
        txn: sellAtOnceTxn(keeps, state, sale),
        purpose: { step: 'sale', matter, asked: slots },
      })
    },
  }
}
