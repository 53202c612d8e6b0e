import { create } from 'zustand'
import type {
  CustomerBasket,
  CustomerOrder,
  KioskVisit,
  KioskWelcome,
  ReceiptWay,
} from '#shared/audience/contract'
import { knownLanguage, type Language } from '#shared/base/language'
import { languageFor } from '#shared/base/venue-languages'
import type { TerminalClient } from '#shared/contract/index'
import { isCallFailure, terminal } from '../../../transport'
import { setClockOffset } from '../../../ui/dates'
import { computerLanguage } from '../../../ui/text/language'
import { setOwnNames } from '../../../ui/text/own-names'
import { type Filter, noFilter } from '../programme/listing'
import { type KioskError, troubleOf } from '../troubles'
import { loadWords } from '../words'
import { type KioskView, pathOf } from './address'
import { recall, remember } from './on-phone'

/** The till's procedures that are available to this page. */
export const boxOffice: TerminalClient['audience'] = terminal.audience

/** The state of the full-window overlay, from when the customer touches "Pay" until they have finished. */
export type KioskServiceState =
  | { is: 'working' | 'lost' }
  /** `slip`: reserved, with the code printed. `reserved`: the code is only shown on screen. */
  | {
      is: 'printed' | 'at-counter' | 'unknown' | 'slip' | 'reserved'
      order: CustomerOrder
      mailedTo?: string | undefined
      receiptWays?: ReceiptWay[] | undefined
    }

/** All the page's state for the current customer. It is reset to `nobody` for the next customer. */
export interface KioskState extends KioskVisit {
  view: KioskView
  filter: Filter
  /** When the basket expires, on the `performance.now()` clock. */
  deadlineAt?: number
  /** The time of the customer's last touch or key press, on the `performance.now()` clock. */
  touchedAt?: number
  service?: KioskServiceState | undefined
  /** The password entered for a new account that is awaiting its code. It is never persisted. */
  chosenPassword?: string | undefined
  /** A function, so that the text follows language changes. */
  notice?: (() => KioskError) | undefined
}

const nobody: KioskState = { view: { is: 'programme' }, filter: noFilter }

export const useVisit = create<KioskState>(() => nobody)

/**
 * State that persists between customers. `guests` counts the customers, so that each one gets fresh screens and never
 * sees a response meant for someone else.
 */
export const useWindow = create<{ welcome?: KioskWelcome; language: Language; guests: number }>(() => ({
  language: 'en',
  guests: 0,
}))

/** A hook for the venue's welcome data. No screen is rendered until that data has arrived. */
export function useWelcome(): KioskWelcome {
  const welcome = useWindow(state => state.welcome)
  if (!welcome) throw new Error('A screen was drawn before the welcome')
  return welcome
}

export const isInFoyer = (): boolean => useWindow.getState().welcome?.at === 'foyer'

export function go(view: KioskView): void {
  useVisit.setState({ view, notice: undefined })
  // A phone has a back button and a shareable URL.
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
  await loadWords(language, welcome?.timeZone ?? 'UTC', welcome?.region)
  if (welcome?.at === 'network') remember('language', language)
  setOwnNames(welcome?.languages?.names ?? [])
  useWindow.setState({ language, ...(welcome && { welcome }) })
}

/** Stores the venue's name, rules and devices. The page uses the default language until a customer touches the screen. */
export function takeWelcome(welcome: KioskWelcome): Promise<void> {
  // The till has been updated.
  if (welcome.version !== (useWindow.getState().welcome ?? welcome).version) location.reload()
  setClockOffset(welcome.clockOffsetMs)
  const usual =
    welcome.at === 'foyer'
      ? languageFor('tickets', welcome.languages)
      : (knownLanguage(recall('language')) ?? computerLanguage())
  return showIn(useVisit.getState().touchedAt === undefined ? usual : useWindow.getState().language, welcome)
}

let leaving = 0

/** Until the till has ended a visit, its feed may still send updates for the previous customer. */
export const isLeaving = (): boolean => leaving > 0

/** Ends the visit: releases the basket, signs out, clears every form and restores the default language. */
export function leave(): void {
  useVisit.setState(nobody, true)
  useWindow.setState(({ guests }) => ({ guests: guests + 1 }))
  const { welcome } = useWindow.getState()
  if (welcome) void takeWelcome(welcome)
  leaving++
  if (welcome?.at === 'network') history.replaceState(null, '', '/')
  boxOffice
    .leave({})
    // If there is no connection, a kiosk visit has already ended. A phone discards its saved visit to prevent it from
    // being resumed.
    .catch(() => isInFoyer() || remember('visit', ''))
    .finally(() => leaving--)
}
