import { create } from 'zustand'

const shownMs = 12_000

/** The sentence that confirms a shift's start, for a few seconds. */
export const useStarted = create<{ says?: string | undefined }>(() => ({}))

export function tellStarted(says: string): void {
  useStarted.setState({ says })
  setTimeout(() => useStarted.setState(now => (now.says === says ? { says: undefined } : now)), shownMs)
}
