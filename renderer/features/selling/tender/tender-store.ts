import { z } from 'zod'
import { create } from 'zustand'
import { typedMinor } from '#shared/base/money'
import { useTill } from '../../../till/page-till'
import { isTillInUse, recalled } from '../../../till/till-store'
import { clearDigits, useDesk } from '../desk'
import { type Part, part } from './split'

/** The tender's content: the banknotes, or the form of another way to pay. */
export type Panel = 'notes' | 'split' | 'gift' | 'transfer' | 'reserve' | 'invoice'

export interface TenderState {
  panel: Panel
  /** The parts of a split payment, as they were entered. They stay until somebody removes them, or the sale is over. */
  parts: readonly Part[]
}

const atRest: TenderState = { panel: 'notes', parts: [] }

/** The parts that were entered for a payment before the page was reloaded or left. */
export const partsKept = (about: string): Part[] =>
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
     * Cash that was typed and is too little becomes the first part of a split, and the rest goes the chosen way.
     * @returns whether it did
     */
    splitTypedCash(totalMinor: number, currency: string | undefined, rest: Panel | 'card'): boolean {
      const minor = currency && typedMinor(useDesk.getState().typed, currency)
      const isPart = rest !== 'notes' && rest !== 'reserve' && rest !== 'invoice'
      if (!isPart || !minor || minor >= totalMinor || store.getState().parts.length > 0) return false
      clearDigits()
      const cash: Part = { method: 'cash', amountMinor: minor, tenderedMinor: minor }
      store.setState(
        rest === 'card'
          ? { panel: 'split', parts: [cash, { method: 'card', amountMinor: totalMinor - minor }] }
          : { panel: rest, parts: [cash] },
      )
      return true
    },
  })
}
export type TenderStore = ReturnType<typeof createTender>

const isPaying = isTillInUse(useTill.getState()) || useTill.getState().sale.step === 'device'

/** The panel of the counter's basket. */
export const useTender = createTender('basket', isPaying ? undefined : [])
export const showPanel = useTender.show

// Reset the tender when the customer is finished. Keep it after a refusal, for a retry.
useTill.subscribe((now, before) => {
  const isOver =
    (now.sale.step === 'device' && before.sale.step !== 'device') ||
    (before.sale.step !== 'open' && now.lastSale !== before.lastSale) ||
    (isTillInUse(before) && !isTillInUse(now))
  if (isOver) useTender.end()
})
