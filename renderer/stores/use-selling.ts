import { useShallow } from 'zustand/shallow'
import { isDiskPhase, stoppedPhases } from '#shared/base/stopped-phases'
import type { TerminalStatus } from '#shared/base/system-contract'
import { type ConnectionState, useConnection } from '../transport'
import { useTerminal } from './terminal'

/**
 * Whether this till can sell now. If it cannot, the status gives the reason and, if known, the time when selling stopped
 * (an instant or epoch milliseconds).
 */
export type SellingStatus =
  | { is: 'possible' }
  | { is: 'stopped' | 'starting' | 'not-connected'; since: string | number | undefined }

/** A hook that returns whether selling is possible. */
export function useSelling(): SellingStatus {
  const connection = useConnection()
  return useTerminal(useShallow(({ status }) => sellingOf(connection, status)))
}

/** Whether selling is possible now, for use outside React. */
export function sellingNow(): SellingStatus {
  return sellingOf(useConnection.getState(), useTerminal.getState().status)
}

/** Calls `listener` whenever selling becomes possible again. */
export function onSellingAgain(listener: () => void): void {
  let wasPossible = sellingNow().is === 'possible'
  const look = () => {
    const isPossible = sellingNow().is === 'possible'
    if (isPossible && !wasPossible) listener()
    wasPossible = isPossible
  }
  useConnection.subscribe(look)
  useTerminal.subscribe(look)
}

/** A stale replica does not stop selling, because every sale is checked in its transaction. During an election, sales wait. */
function sellingOf(connection: ConnectionState, status: TerminalStatus | undefined): SellingStatus {
  if (connection.status === 'connecting') return { is: 'not-connected', since: connection.since }
  if (status && stoppedPhases.includes(status.phase))
    return { is: 'stopped', since: status.wasStoppedAtStart ? undefined : status.since }
  return status?.phase === 'starting' ? { is: 'starting', since: status.since } : { is: 'possible' }
}

/** The time when this page was last in sync with the cluster. Undefined while the page is live. */
export function useStaleSince(): string | number | undefined {
  const connection = useConnection()
  return useTerminal(({ status }) => {
    if (connection.status === 'connecting') return connection.since
    if (isDiskPhase(status?.phase)) return status?.syncedAt
    const isLive = !status || status.phase === 'selling' || status.phase === 'electing'
    return isLive ? undefined : (status.syncedAt ?? status.since)
  })
}
