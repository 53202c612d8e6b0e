import type { InvitedTill } from '../../../cluster/etcd/gateway/invited-record'
import { type InviterAnswer, type InviterQuestion, keptBackMs } from '../../../cluster/etcd/gateway/inviter'
import type { Clock } from '../../../platform/clock'
import type { Log } from '../../../platform/logging/log'
import type { Invited } from './invited'
import { whereabouts } from './own-addresses'
import { withCertificate } from './tills'
import type { Vouching } from './vouching'

/** After a till switches to a new certificate, calls that use the old one have this long to finish. */
const lastWordsMs = 10_000

/** Answers the status requests of invited tills, and gives them new certificates. */
export function answerTills(options: {
  invited: Invited
  vouch: Vouching
  inTurn<T>(work: () => Promise<T>): Promise<T>
  /** Resolves when the list of invited tills changes or `signal` aborts. */
  changed(signal: AbortSignal): Promise<void>
  /** The nodes' current ports at an address. */
  portsAt(address: string): readonly number[]
  /** Called when a certificate is no longer accepted. */
  onRetired(): void
  clock: Clock
  log: Log
}) {
  const { invited, vouch, inTurn, changed, portsAt, onRetired, clock, log } = options

  const isNewest = (till: InvitedTill | undefined, shown: string) =>
    till !== undefined && till.fingerprints.length > 1 && till.fingerprints.at(-1) === shown

  const hasNews = (shown: string) => {
    const till = invited.tillWith(shown)
    return !till || vouch.isDue(till, shown)
  }

  return {
    /** A certificate stays valid until the till has presented the next one. */
    retireBefore(shown: string): void {
      if (!isNewest(invited.tillWith(shown), shown)) return
      inTurn(async () => {
        const till = invited.tillWith(shown)
        if (!till || !isNewest(till, shown)) return
        await invited.change(till.id, { fingerprints: [shown] })
        clock.after(lastWordsMs, onRetired)
      }).catch((error: unknown) => {
        log.error(
          { 'event.action': 'certificate-not-retired', err: error },
          'could not revoke a till’s earlier certificate; it is still valid',
        )
      })
    },

    /**
     * @param address the address at which the till reached this computer
     * @returns undefined if the till is no longer admitted
     */
    async status(
      address: string,
      shown: string,
      { publicKey, wait }: InviterQuestion,
    ): Promise<InviterAnswer | undefined> {
      const late = AbortSignal.timeout(keptBackMs)
      while (wait && !hasNews(shown) && !late.aborted) await changed(late)
      return inTurn(async () => {
        const record = invited.record()
        const till = invited.tillWith(shown)
        if (!record || !till) return undefined
        const certificate = publicKey && (await vouch.forTill(record, publicKey, till.folder))
        if (certificate) {
          await invited.change(till.id, { isToRenew: false, ...withCertificate([shown], certificate) })
          log.info({ 'event.action': 'till-renewed', folder: till.folder }, 'gave a till a new certificate')
        }
        // The till may have reached this computer at a new address.
        if (till.address !== address) await invited.change(till.id, { address })
        return {
          ...whereabouts(address, portsAt(address)),
          ...(certificate ? { certificate, isDue: false } : { isDue: vouch.isDue(till, shown) }),
        }
      })
    },
  }
}
