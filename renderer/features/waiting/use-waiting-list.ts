import type { WaitingListRow } from '#shared/waiting/contract'
import { useStates } from '../../stores/use-states'
import { terminal } from '../../transport'

const open = (eventId: string, signal: AbortSignal) => terminal.waiting.list({ eventId }, { signal })

/** A performance's waiting list, for pages that only refer to its customers. Empty until loaded. */
export const useWaitingList = (eventId: string): readonly WaitingListRow[] =>
  useStates(open, eventId).value?.wishes ?? []
