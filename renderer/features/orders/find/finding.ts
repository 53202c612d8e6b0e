import { create } from 'zustand'
import type { FindOrders, FoundOrders } from '#shared/orders/find-orders'
import { isFiltering, type OrderFilter } from '#shared/orders/order-filter'
import { terminal } from '../../../transport'
import { pause } from '../../../transport/waiting'

type Recent = (FindOrders['of'] & { by: 'recent' })['at']

/** The search and its results so far. They are kept while an order is open, and cleared on leaving the screen. */
export interface OrderSearchState {
  text: string
  filter: OrderFilter
  /** Whether an empty search shows the latest orders from this till or from all tills. */
  recent: Recent
  /** Whether the user has set `recent` explicitly. Until they do, a till with no sales shows the orders from all tills. */
  isChosen: boolean
  found: FoundOrders
  /** The search text that `found` belongs to. Undefined before the first response. */
  shownFor: string | undefined
  busy: boolean
  failure: unknown
}

const blank = { text: '', filter: {}, found: { rows: [], notSold: [] }, shownFor: undefined, busy: false }

export const useFinding = create<OrderSearchState>(() => ({
  ...blank,
  recent: 'this-terminal',
  isChosen: false,
  failure: undefined,
}))

/** Debounces the search, so that continuous typing or a scanned code sends one request. */
const pauseMs = 120

let asking = new AbortController()

/** Whether the list shows the latest orders, because nothing is searched for or filtered by. */
export const isLatest = ({ text, filter }: OrderSearchState): boolean =>
  text.trim() === '' && !isFiltering(filter)

function ofState(state: OrderSearchState): FindOrders['of'] {
  const { filter } = state
  const text = state.text.trim()
  if (isLatest(state)) return { by: 'recent', at: state.recent }
  return text === '' ? { by: 'filter', filter } : { by: 'text', text, ...(isFiltering(filter) && { filter }) }
}

async function firstPage(state: OrderSearchState) {
  const from = async (recent: Recent) => ({
    found: await terminal.orders.find({ of: ofState({ ...state, recent }) }),
    recent,
  })
  if (state.isChosen || !isLatest(state)) return from(state.recent)
  const own = await from('this-terminal')
  return own.found.rows.length > 0 ? own : from('all')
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
    const page = await firstPage(state)
    if (!signal.aborted) useFinding.setState({ ...page, shownFor: state.text, busy: false })
  } catch (failure) {
    if (!signal.aborted) useFinding.setState({ failure, busy: false })
  }
}

/** Searches for `text` among the orders that pass `filter`. */
export function search(text: string, filter = useFinding.getState().filter): void {
  useFinding.setState({ text, filter })
  void ask(pauseMs)
}

/** The first filter can take seconds in a large venue. The old rows are removed, so that nobody takes them for the result. */
export function filterBy(filter: OrderFilter): void {
  useFinding.setState({ found: blank.found })
  search(useFinding.getState().text, filter)
}

export function showRecent(recent: Recent): void {
  useFinding.setState({ recent, isChosen: true })
  void ask(0)
}

/** Clears the search, so that the screen next opens with the latest orders. */
export function forgetSearch(): void {
  asking.abort()
  useFinding.setState(blank)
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
  const { found, busy } = useFinding.getState()
  if (found.next === undefined || busy) return
  const { signal } = asking
  useFinding.setState({ busy: true })
  try {
    const { rows, next } = await terminal.orders.find({
      of: ofState(useFinding.getState()),
      after: found.next,
    })
    if (!signal.aborted)
      useFinding.setState({ found: { ...found, rows: [...found.rows, ...rows], next }, busy: false })
  } catch (failure) {
    if (!signal.aborted) useFinding.setState({ failure, busy: false })
  }
}
