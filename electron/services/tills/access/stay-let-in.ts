import { setTimeout as pause } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import type { ClusterAccess } from '../../../cluster/etcd/access/model'
import { askInviter, type InviterQuestion } from '../../../cluster/etcd/gateway/inviter'
import type { Log } from '../../../platform/logging/log'
import { newKeys } from './keys'

/** How long to pause after the inviter has answered, and after a search for the inviter has failed. */
const pauseMs = { answered: 200, searched: 5_000 }
/** How many addresses and host names to remember. */
const hostsKept = 20

/**
 * Asks the computer that invited this till for its current connection details, and for a new certificate if one is due.
 * @returns `access` itself if nothing changed; undefined if this till's access was revoked
 * @throws if that computer cannot be found
 */
export async function refreshed<T extends ClusterAccess>(
  access: T,
  question: InviterQuestion,
  signal: AbortSignal,
  onShared = () => {},
): Promise<T | undefined> {
  const said = await askInviter(access, question, signal)
  if (!said) return undefined
  if (said.isShared) onShared()
  const { endpoints } = said
  const hosts = [...new Set([...said.hosts, ...(access.hosts ?? [])])].slice(0, hostsKept)
  const there = { ...access, endpoints, hosts }
  if (!said.isDue) return isDeepStrictEqual(there, access) ? access : there
  const { publicKey, key } = newKeys()
  const certificate = (await askInviter(there, { publicKey }, signal))?.certificate
  return certificate === undefined
    ? undefined
    : { ...there, credentials: { ...access.credentials, certificate, key } }
}

/**
 * Keeps an invited till's access valid until `signal` aborts. The till renews its certificate before it expires or at an
 * admin's request, follows the inviter to a new address, and detects immediately when its access is revoked.
 */
export async function stayLetIn(options: {
  access(): ClusterAccess
  /** Switches to these connection details. */
  use(access: ClusterAccess): Promise<void>
  onShutOut(): void
  /** Joins the venue's cluster with this code, after which the inviter is no longer needed. */
  moveOver(code: string): Promise<void>
  signal: AbortSignal
  log: Log
}): Promise<void> {
  const { access, use, onShutOut, signal, log } = options
  for (let wait = true; !signal.aborted; ) {
    try {
      const known = access()
      let isShared = false
      const next = await refreshed(known, { wait }, signal, () => {
        isShared = true
      })
      if (!next) return onShutOut()
      if (next !== known) await use(next)
      const offer = isShared ? await askInviter(next, { wantsCode: true }, signal) : undefined
      if (offer?.code) return await options.moveOver(offer.code)
      wait = true
    } catch (error) {
      if (signal.aborted) return
      // Just log the error, because the till's status already shows that no node is reachable.
      if (wait)
        log.warn(
          { 'event.action': 'inviter-not-asked', err: error },
          'could not contact the inviting till; will try again',
        )
      wait = false
    }
    await pause(wait ? pauseMs.answered : pauseMs.searched, undefined, { signal }).catch(() => {})
  }
}
