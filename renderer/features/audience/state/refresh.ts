import { create } from 'zustand'
import { useConnection } from '../../../transport'
import { isInFoyer } from './visit'

const refreshEveryMs = 10_000

/** Incremented whenever a phone should reload its orders and notifications, which have no feed. */
export const useRefresh = create(() => ({ count: 0 }))

/** A hidden page does not poll, and catches up when it becomes visible again. */
export function keepRefreshing(): void {
  const refresh = () => {
    if (!isInFoyer() && !document.hidden && useConnection.getState().status === 'connected')
      useRefresh.setState(({ count }) => ({ count: count + 1 }))
  }
  setInterval(refresh, refreshEveryMs)
  document.addEventListener('visibilitychange', refresh)
}
