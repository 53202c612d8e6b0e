import type { Heard } from '../../../terminal/discovery/messages'
import { addressNear } from '../../tills'
import { newExchangeKey } from './sealing'

/** A computer without a node agent has only one open invitation, so the tills take turns. */
const turnMs = 15_000

export interface Moving {
  /** @returns an invitation code, or undefined if this till cannot invite */
  invite(by: string, address: string): Promise<string | undefined>
  /** Joins the cluster that issued the code, and restarts the till. */
  rejoin(code: string): Promise<void>
}

/** Passes invitation codes from the kept cluster to the other. It lasts for one encounter. */
export function beginHandover({ invite, rejoin }: Moving) {
  const key = newExchangeKey()
  const tried = new Set<string>()
  let offer: { to: string; sealed: string; at: number } | undefined

  return {
    exchangeKey: key.publicKey,
    invitation: () => offer?.sealed,

    /** Keeps an invitation open for one of these tills. */
    async inviteNext(by: string, tills: readonly Heard[]): Promise<void> {
      const current = tills.findIndex(({ exchangeKey }) => exchangeKey === offer?.to)
      if (offer && current >= 0 && performance.now() - offer.at < turnMs) return
      offer = undefined
      const next = tills[(current + 1) % tills.length]
      const code = next && (await invite(by, addressNear(next.address)))
      if (!next || !code) return
      offer = { to: next.exchangeKey, sealed: key.seal(code, next.exchangeKey), at: performance.now() }
    },

    /** @returns whether one of these tills offered a new code, with which this till has rejoined */
    async accept(tills: readonly Heard[]): Promise<boolean> {
      const code = tills
        .map(({ invitation = '', exchangeKey }) => key.open(invitation, exchangeKey))
        .find(opened => opened && !tried.has(opened))
      if (!code) return false
      tried.add(code)
      await rejoin(code)
      return true
    },
  }
}
