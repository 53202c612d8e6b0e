import { create } from 'zustand'
import type { UnreadableValue } from '#shared/cluster/keyspace-contract'
import { terminal } from '../transport'
import { followInto } from './follow-states'

/** The values in the cluster that could not be read. Only admins subscribe to them. */
export interface UnreadableState {
  known: boolean
  values: readonly UnreadableValue[]
}

const nothingKnown: UnreadableState = { known: false, values: [] }

export const useUnreadable = create<UnreadableState>(() => nothingKnown)

export const followUnreadable = () =>
  followInto(
    useUnreadable,
    signal => terminal.keyspace.unreadable({}, { signal }),
    ({ values }) => ({ known: true, values }),
  )
