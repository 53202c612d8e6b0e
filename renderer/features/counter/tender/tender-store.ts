import { create } from 'zustand'
import { useTill } from '../../../till/page-till'
import { isTillInUse } from '../../../till/till-store'
import type { Part } from './split'

/** The tender's content: the banknotes, or the form of another way to pay. */
export type Panel = 'notes' | 'split' | 'gift' | 'reserve' | 'invoice'

export interface TenderState {
  panel: Panel
  /** The parts of a split payment entered so far; kept until the sale is made. */
  parts: readonly Part[]
}

const atRest: TenderState = { panel: 'notes', parts: [] }

export const useTender = create<TenderState>(() => atRest)

export function showPanel(panel: Panel): void {
  useTender.setState(panel === 'notes' ? atRest : { panel })
}

// Reset the tender when the customer is finished. Keep it after a refusal, for a retry.
useTill.subscribe((now, before) => {
  const isOver =
    (now.sale.step === 'device' && before.sale.step !== 'device') ||
    (before.sale.step !== 'open' && now.lastSale !== before.lastSale) ||
    (isTillInUse(before) && !isTillInUse(now))
  if (isOver) useTender.setState(atRest)
})
