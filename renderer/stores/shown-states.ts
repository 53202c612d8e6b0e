import { useEffect } from 'react'
import { create } from 'zustand'
import { terminal } from '../transport'
import { followStates } from './follow-states'

/** Creates a hook that follows a state while its component is mounted. It returns `undefined` until the first value. */
function whileShown<State>(open: (signal: AbortSignal) => Promise<AsyncIterable<State>>) {
  const useStore = create<{ now?: State }>(() => ({}))
  return function useShown(): State | undefined {
    useEffect(() => followStates(open, now => useStore.setState({ now })), [])
    return useStore(({ now }) => now)
  }
}

export const useBackups = whileShown(signal => terminal.backups.state(undefined, { signal }))
export const useHalls = whileShown(signal => terminal.halls.list(undefined, { signal }))
export const useVenueServer = whileShown(signal => terminal.venueServer.state(undefined, { signal }))
export const useOnlineShop = whileShown(signal => terminal.onlineShop.state(undefined, { signal }))
export const useInvitations = whileShown(signal => terminal.invitations.state(undefined, { signal }))
export const useOutbox = whileShown(signal => terminal.mail.outbox({}, { signal }))
export const useIntegrityCheck = whileShown(signal => terminal.integrityCheck.state(undefined, { signal }))
export const useSummaries = whileShown(signal => terminal.summaries.state(undefined, { signal }))

export const useUpdates = whileShown(signal => terminal.updates.state(undefined, { signal }))
