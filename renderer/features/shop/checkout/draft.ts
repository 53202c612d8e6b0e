import { create } from 'zustand'
import { kept } from '../state/kept'

const noExtras = { codes: [] as string[], donationMinor: 0, wantsNewsletter: false, acceptsTerms: false }
const blank = { name: '', email: '', orderToken: '', ...noExtras }
const stored = kept('sessionStorage', 'form')

/** What the customer has entered. It outlasts the basket and a reload, but not the tab. */
export const useDraft = create<typeof blank>(() => ({ ...blank, ...JSON.parse(stored.get() ?? '{}') }))
useDraft.subscribe(draft => stored.set(JSON.stringify(draft)))

export const edit = useDraft.setState

/** Codes, donations and consent apply to one order only, but are kept for another attempt until it is paid. */
export function forgetExtrasOf(paidToken: string): void {
  if (useDraft.getState().orderToken === paidToken) edit({ ...noExtras, orderToken: '' })
}
