import { create } from 'zustand'
import type { KioskWelcome, CustomerBasket, CustomerOrder, KioskVisit } from '#shared/audience/contract'
import { knownLanguage, type Language } from '#shared/base/language'
import { languageFor } from '#shared/base/venue-languages'
import type { TerminalClient } from '#shared/contract/index'
import { isCallFailure, terminal } from '../../../transport'
import { computerLanguage } from '../../../ui/text/language'
import { setOwnNames } from '../../../ui/text/own-names'
import { type Filter, noFilter } from '../programme/listing'
import { type KioskError, troubleOf } from '../troubles'
import { loadWords } from '../words'
import { pathOf, type KioskView } from './address'
import { recall, remember } from './on-phone'

/** All that this page can ask of its till. */
export const boxOffice: TerminalClient['audience'] = terminal.audience

/** What covers the whole window, from the touch on "Pay" until the guest is done. */
export type KioskServiceState =
  | { is: 'working' | 'lost' }
  /** `slip`: reserved, and the code is on paper. `reserved`: only the screen has it. */
  | {
      is: 'printed' | 'at-counter' | 'unknown' | 'slip' | 'reserved'
      order: CustomerOrder
      mailedTo?: string | undefined
    }

/** Everything that the page knows of its guest. The next guest begins with `nobody`. */
export interface KioskState extends KioskVisit {
  view: KioskView
  filter: Filter
  /** When the basket ends, by `performance.now()`. */
  deadlineAt?: number
  /** The guest's last touch or key, by the same clock. */
  touchedAt?: number
  service?: KioskServiceState | undefined
  /** What was typed for a new account that needs a code first. It is never stored. */
  chosenPassword?: string | undefined
  /** A function, so that it follows the language. */
  notice?: (() => KioskError) | undefined
}

const nobody: KioskState = { view: { is: 'programme' }, filter: noFilter }

export const useVisit = create<KioskState>(() => nobody)

/** What outlasts a guest. `guests` counts them: each gets new screens, and no answer that was meant for another. */
export const useWindow = create<{ welcome?: KioskWelcome; language: Language; guests: number }>(() => ({
  language: 'en',
  guests: 0,
}))

/** The venue's welcome, as a hook for screens: none is drawn before it has come. */
export function useWelcome(): KioskWelcome {
  const welcome = useWindow(state => state.welcome)
  if (!welcome) throw new Error('A screen was drawn before the welcome')
  return welcome
}

export const isInFoyer = (): boolean => useWindow.getState().welcome?.at === 'foyer'

export function go(view: KioskView): void {
  useVisit.setState({ view, notice: undefined })
  // A telephone has a key that goes back, and an address that can be passed on.
  if (!isInFoyer()) history.pushState(view, '', pathOf(view))
}

export const tell = (notice: KioskState['notice']): void => useVisit.setState({ notice })

export function tellFailure(failure: unknown): void {
  if (!isCallFailure(failure)) reportError(failure)
  tell(() => troubleOf(failure))
}

export function showBasket(basket: CustomerBasket | undefined): void {
  useVisit.setState({ basket, deadlineAt: performance.now() + (basket?.deadlineInMs ?? 0) })
}

export async function showIn(language: Language, welcome = useWindow.getState().welcome): Promise<void> {
  await loadWords(language, welcome?.timeZone ?? 'UTC')
  if (welcome?.at === 'network') remember('language', language)
  setOwnNames(welcome?.languages?.names ?? [])
  useWindow.setState({ language, ...(welcome && { welcome }) })
}

/** Takes in the venue's name, rules and devices. Until a guest has touched the page, it speaks the usual language. */
export function takeWelcome(welcome: KioskWelcome): Promise<void> {
  // The till has been updated.
  if (welcome.version !== (useWindow.getState().welcome ?? welcome).version) location.reload()
  const usual =
    welcome.at === 'foyer'
      ? languageFor('tickets', welcome.languages)
      : (knownLanguage(recall('language')) ?? computerLanguage())
  return showIn(useVisit.getState().touchedAt === undefined ? usual : useWindow.getState().language, welcome)
}

let leaving = 0

/** Until the till has ended a visit, its feed may still tell of the guest who has gone. */
export const isLeaving = (): boolean => leaving > 0

/** Ends the visit: frees the basket, signs out, empties every form, and goes back to the usual language. */
export function leave(): void {
  useVisit.setState(nobody, true)
  useWindow.setState(({ guests }) => ({ guests: guests + 1 }))
  const { welcome } = useWindow.getState()
  if (welcome) void takeWelcome(welcome)
  leaving++
  if (welcome?.at === 'network') history.replaceState(null, '', '/')
  boxOffice
    .leave({})
    // Without a connection, the foyer's visit has ended already, and a phone gives up its way back.
    .catch(() => isInFoyer() || remember('visit', ''))
    .finally(() => leaving--)
}
