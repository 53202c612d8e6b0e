import { useSyncExternalStore } from 'react'
import type { Board } from './board'

/** Reads a value from a board with `look`. The component re-renders only when that value changes. */
export function useBoard<T extends string | number | boolean | undefined>(board: Board, look: () => T): T {
  return useSyncExternalStore(board.onChange, look)
}
