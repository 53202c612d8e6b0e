import { setTimeout as pause } from 'node:timers/promises'
import type { HeardTill } from '#shared/computers/second-cluster'
import type { StoredTerminal } from '../../data/keyspace'
import type { Log } from '../../platform/logging/log'
import { isDiscoveryOn, openChallenger } from './sockets'
import { isTrusted } from './trust'

const challenges = { count: 6, apartMs: 500 }

/**
 * Listens for three seconds for running tills that prove one of these tills' keys, such as the tills in a backup. A till
 * responds only while its cluster works.
 */
export async function listenForTills(tills: readonly StoredTerminal[], log: Log): Promise<HeardTill[]> {
  if (!isDiscoveryOn()) return []
  const running = new Map<string, HeardTill>()
  const challenger = openChallenger(log, heard => {
    const { key, terminalId, host, address } = heard
    if (isTrusted(heard, { tills })) running.set(key, { terminalId, host, address })
  })
  for (let sent = 0; sent < challenges.count; sent++) {
    challenger.challenge({})
    await pause(challenges.apartMs)
  }
  challenger.close()
  return [...running.values()].sort((a, b) => a.terminalId.localeCompare(b.terminalId))
}
