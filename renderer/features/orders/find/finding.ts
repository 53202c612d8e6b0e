import { create } from 'zustand'
import type { FindOrders, FoundOrders, OrderRow, SeatNotSold } from '#shared/orders/find-orders'
import { terminal } from '../../../transport'
import { pause } from '../../../transport/waiting'

type Recent = (FindOrders['of'] & { by: 'recent' })['at']

/** The search and its results so far. They are kept while an order is open, and cleared on leaving the screen. */
export interface OrderSearchState {
  text: string
  /** Whether an empty search shows the latest orders from this till or from all tills. */
  recent: Recent
  /** Whether the user has set `recent` explicitly. Until they do, a till with no sales shows the orders from all tills. */
  isChosen: boolean
  rows: readonly OrderRow[]
  notSold: readonly SeatNotSold[]
  missing: FoundOrders['missing']
  isIncomplete: FoundOrders['isIncomplete']
  next: string | undefined
  /** The search that `rows` belongs to. Undefined before the first response. */
  shownFor: string | undefined
  busy: boolean
  failure: unknown
}

export const useFinding = create<OrderSearchState>(() => ({
  text: '',
  recent: 'this-terminal',
  isChosen: false,
  rows: [],
  notSold: [],
  missing: [],
  isIncomplete: false,
  next: undefined,
  shownFor: undefined,
  busy: false,
  failure: undefined,
}))

/** Debounces the search, so that continuous typing or a scanned code sends one request. */
const pauseMs = 120

let asking = new AbortController()

const ofState = ({ text, recent }: OrderSearchState): FindOrders['of'] =>
  text.trim() === '' ? { by: 'recent', at: recent } : { by: 'text', text: text.trim() }

async function found(state: OrderSearchState) {
  const from = async (recent: Recent) => ({
    ...(await terminal.orders.find({ of: ofState({ ...state, recent }) })),
    recent,
  })
  if (state.isChosen || state.text.trim() !== '') return from(state.recent)
  const own = await from('this-terminal')
  return own.rows.length > 0 ? own : from('all')
}

/** Reruns the current search. A response that arrives after a newer search has started is discarded. */
async function ask(waitMs: number): Promise<void> {
  asking.abort()
  asking = new AbortController()
  const { signal } = asking
  useFinding.setState({ busy: true, failure: undefined })
  if (waitMs > 0) await pause(waitMs, signal)
  if (signal.aborted) return
  const state = useFinding.getState()
  try {
    const { rows, notSold, missing, isIncomplete, next, recent } = await found(state)
    if (!signal.aborted)
      useFinding.setState({
        rows,
        notSold,
        missing,
        isIncomplete,
        next,
        recent,
        shownFor: state.text,
        busy: false,
      })
  } catch (failure) {
    if (!signal.aborted) useFinding.setState({ failure, busy: false })
  }
}

/** Searches for `text`. Empty text shows the latest orders. */
export function search(text: string): void {
  useFinding.setState({ text })
  void ask(pauseMs)
}

export function showRecent(recent: Recent): void {
  useFinding.setState({ recent, isChosen: true, text: '' })
  void ask(0)
}

/** Clears the search, so that the screen next opens with the latest orders. */
export function forgetSearch(): void {
  asking.abort()
  useFinding.setState({
    text: '',
    rows: [],
    notSold: [],
    missing: [],
    isIncomplete: false,
    next: undefined,
    shownFor: undefined,
    busy: false,
  })
}

/** Reloads the list to pick up sales from other tills. */
export function refresh(): Promise<void> {
  return ask(0)
}

/** Waits for the current search to return its results, since Enter may be pressed before they arrive. */
export async function settled(): Promise<OrderSearchState> {
  if (useFinding.getState().busy) await ask(0)
  return useFinding.getState()
}

/** Loads the next page of results. */
export async function showMore(): Promise<void> {
  const { next, rows, busy } = useFinding.getState()
  if (next === undefined || busy) return
  const { signal } = asking
  useFinding.setState({ busy: true })
  try {
    const more = await terminal.orders.find({ of: ofState(useFinding.getState()), after: next })
    if (!signal.aborted) useFinding.setState({ rows: [...rows, ...more.rows], next: more.next, busy: false })
  } catch (failure) {
    if (!signal.aborted) useFinding.setState({ failure, busy: false })
  }
}
