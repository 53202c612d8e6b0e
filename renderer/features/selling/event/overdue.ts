import { create } from 'zustand'
import type { OverduePlace } from '#shared/selling/contract'
import { terminal } from '../../../transport'

/** The displayed event's places whose reservation has expired. */
export const useOverdue = create<{ places: readonly OverduePlace[] }>(() => ({ places: [] }))

/** No feed reports that a reservation has expired, so the page polls the terminal at this interval. */
const askEveryMs = 15_000

/** Keeps `useOverdue` up to date for an event. @returns a function that stops it */
export function followOverdue(eventId: string): () => void {
  let isOver = false
  const ask = async () => {
    // On failure, keep the last known places. Another part of the screen reports why the till is unreachable.
    const answer = await terminal.selling.overdue({ eventId }).catch(() => undefined)
    if (answer && !isOver) useOverdue.setState({ places: answer.places })
  }
  void ask()
  const timer = setInterval(() => void ask(), askEveryMs)
  return () => {
    isOver = true
    clearInterval(timer)
    useOverdue.setState({ places: [] })
  }
}
