import type { Gateway } from '../../../cluster/etcd/gateway'
import type { Clock } from '../../../platform/clock'
import type { Log } from '../../../platform/logging/log'
import { isOwnAddress, ownAddresses } from './own-addresses'

/** A computer may start before its network is up, and may get a new address or more nodes at any time. */
const listenAgainMs = 5_000

/** This computer's gateways, one for each address that it listens on. */
export function createListening(options: {
  open(address: string): Promise<Gateway>
  /** The addresses that tills were invited to connect to. */
  invitedTo(): readonly string[]
  inTurn(work: () => Promise<void>): Promise<void>
  /** Called after each check of this computer's addresses. */
  onLook(): void
  clock: Clock
  log: Log
}) {
  const { open, invitedTo, inTurn, onLook, clock, log } = options
  const gateways = new Map<string, Gateway>()
  /** The addresses that could not be listened on, so that each failure is logged only once. */
  const failing = new Set<string>()
  let stopWaiting = () => {}

  const listenAt = async (address: string) => {
    try {
      const gateway = gateways.get(address)
      if (gateway) await gateway.followNodes()
      else gateways.set(address, await open(address))
      failing.delete(address)
    } catch (error) {
      if (!failing.has(address))
        log.warn(
          { 'event.action': 'gateway-closed', 'server.address': address, err: error },
          'cannot accept tills from the network',
        )
      failing.add(address)
    }
  }

  /**
   * Listens on every address that a till was invited to connect to. If one of them no longer exists, listens on all the
   * computer's current addresses.
   */
  const listen = async () => {
    const addresses = invitedTo()
    const isLost = addresses.some(address => !isOwnAddress(address))
    const wanted = new Set([...addresses, ...(isLost ? ownAddresses() : [])])
    for (const [address, gateway] of gateways) {
      if (wanted.has(address)) continue
      gateways.delete(address)
      await gateway.close()
    }
    for (const address of wanted) await listenAt(address)
    if (addresses.length > 0) listenIn(listenAgainMs)
    else stopWaiting()
    onLook()
  }

  const listenIn = (ms: number) => {
    stopWaiting()
    stopWaiting = clock.after(ms, () => void inTurn(listen))
  }

  return {
    /** Call it inside `inTurn`. */
    listen,
    /** Runs `listen` after a delay, for whichever tills are still invited by then. */
    listenIn,
    /** The nodes' current ports at this address. */
    portsAt: (address: string): readonly number[] => gateways.get(address)?.ports ?? [],
    /** Closes the connections of tills that are no longer admitted. */
    cutOffUninvited() {
      for (const gateway of gateways.values()) gateway.cutOffUninvited()
    },
  }
}
