import { z } from 'zod'
import { create } from 'zustand'
import { typedMinor } from '#shared/base/money'
import { exchangeInForce } from '../../../sale/exchange/exchange-store'
import { currentBill, notify, useExchange, useNotice, useTill } from '../../../sale/page-till'
import { isTillInUse, recalled } from '../../../sale/till-store'
import { formatMoney, tenderText } from '../../../ui/text'
import { clearDigits, useDesk } from '../desk'
import { cashOf, type SplitPayment, part } from './split'

/** The tender's content: the banknotes, or the form of another way to pay. `declined`: after an exchange's card. */
export type Panel = 'notes' | 'split' | 'gift' | 'transfer' | 'reserve' | 'invoice' | 'declined'

export interface TenderState {
  panel: Panel
  /** The parts of a split payment, as they were entered. They stay until somebody removes them, or the sale is over. */
  parts: readonly SplitPayment[]
}

const atRest: TenderState = { panel: 'notes', parts: [] }

/** The parts that were entered for a payment before the page was reloaded or left. */
export const partsKept = (about: string): SplitPayment[] =>
  recalled(sessionStorage, storageName(about), z.array(part)) ?? []
const storageName = (about: string) => `ticketcd.parts.${about}`

/** The state of one payment's panel. @param about names what is paid */
export function createTender(about: string, parts = partsKept(about)) {
  const store = create<TenderState>(() => (parts.length > 0 ? { panel: 'split', parts } : atRest))
  store.subscribe(now => sessionStorage.setItem(storageName(about), JSON.stringify(now.parts)))
  return Object.assign(store, {
    /** While there are parts, the split stands in for the banknotes. */
    show: (panel: Panel) =>
      store.setState(now => ({ panel: panel === 'notes' && now.parts.length > 0 ? 'split' : panel })),
    end: () => store.setState(atRest),
    /**
     * Cash that was typed and is too little becomes a part of a split, and the rest goes the chosen way.
     * @returns whether it did
     */
    splitTypedCash(leftMinor: number, currency: string | undefined, rest: Panel | 'card'): boolean {
      const minor = currency && typedMinor(useDesk.getState().typed, currency)
      const isPart = rest !== 'notes' && rest !== 'reserve' && rest !== 'invoice'
      const { panel, parts: before } = store.getState()
      const isInSplit = before.length > 0 && panel !== 'declined'
      if (!isPart || !minor || minor >= leftMinor || isInSplit) return false
      clearDigits()
      const cash: SplitPayment = { method: 'cash', amountMinor: minor, tenderedMinor: minor }
      store.setState(
        rest === 'card'
          ? { panel: 'split', parts: [...before, cash, { method: 'card', amountMinor: leftMinor - minor }] }
          : { panel: rest, parts: [...before, cash] },
      )
      return true
    },
  })
}
export type TenderStore = ReturnType<typeof createTender>

const isExchanging = () => exchangeInForce(useExchange.getState()) !== undefined
const isPaying =
  isExchanging() || isTillInUse(useTill.getState()) || useTill.getState().sale.step === 'device'

/** The panel of the counter's basket. */
export const useTender = createTender('basket', isPaying ? undefined : [])
export const showPanel = useTender.show

/** The currency of the parts. A basket that has ended no longer says it. */
let currency: string | undefined
function noteCurrency() {
  if (useTender.getState().parts.length > 0) currency = currentBill().currency ?? currency
}
useTender.subscribe(noteCurrency)
useTill.subscribe(noteCurrency)

/** Says that a split has ended, unless its order was made. */
function tellUnpaid(parts: readonly SplitPayment[], orderId: string | undefined) {
  const { sale, lastSale } = useTill.getState()
  if (sale.step !== 'open' || (lastSale && lastSale.orderId === orderId)) return
  const { tenderedMinor } = cashOf(parts)
  const ended = tenderText.split.ended(
    tenderedMinor > 0 && currency ? formatMoney(tenderedMinor, currency) : undefined,
  )
  const { notice } = useNotice.getState()
  notify(notice ? { ...notice, next: ended } : { tone: 'warn', what: ended, next: '' })
}

// Reset the tender when the customer is finished. Keep it after a refusal, for a retry.
useTill.subscribe((now, before) => {
  const isOver =
    (now.sale.step === 'device' && before.sale.step !== 'device') ||
    (before.sale.step === 'settling' && now.sale.step === 'open') ||
    (isTillInUse(before) && !isTillInUse(now) && !isExchanging())
  const { parts } = useTender.getState()
  const isOfBasket = ['open', 'paying'].includes(before.sale.step) && now.sale.step !== 'device'
  // The notice that says why the basket has ended comes first.
  if (isOver && isOfBasket && parts.length > 0) setTimeout(() => tellUnpaid(parts, before.orderId))
  if (isOver) useTender.end()
})

// An exchange's parts end with it, not with its basket.
useExchange.subscribe((now, before) => {
  if (exchangeInForce(before) && !exchangeInForce(now)) useTender.end()
})

// However an exchange ends, it must know which cash goes back.
useTender.subscribe(({ parts }) => {
  const exchange = exchangeInForce(useExchange.getState())
  if (!exchange?.order) return
  const { tenderedMinor: amountMinor } = cashOf(parts)
  const inHand = amountMinor > 0 ? { amountMinor, currency: exchange.order.currency } : undefined
  useExchange.setState({ exchange: { ...exchange, inHand } })
})

// An exchange's card that has paid nothing leaves the split. The other parts stay.
useExchange.subscribe(({ exchange: now }, { exchange: before }) => {
  if (before?.stands.is !== 'card' || now?.stands.is !== 'choosing') return
  useTender.setState(({ parts }) => ({ parts: parts.filter(({ method }) => method !== 'card') }))
  showPanel(before.stands.charged ? 'notes' : 'declined')
})
