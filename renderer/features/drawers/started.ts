import { create } from 'zustand'

const shownMs = 12_000

type ShiftStartResult = { is: 'started'; says: string } | { is: 'left' }

/** Holds the outcome of the start-shift form for a few seconds. */
export const useStart = create<{ start?: ShiftStartResult | undefined }>(() => ({}))

export function tellStart(start: ShiftStartResult): void {
  useStart.setState({ start })
  setTimeout(() => useStart.setState(now => (now.start === start ? { start: undefined } : now)), shownMs)
}
