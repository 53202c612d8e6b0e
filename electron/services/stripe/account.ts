import { join } from 'node:path'
import { Refusal } from '#shared/contract/refusals'
import { settingOf, venueCurrency } from '../../data/replica'
import type { Terminal } from '../../terminal/capability'
import { openClient, type StripeCall } from './client'
import type { StripeKey } from './key'
import type { StandIn } from './stand-in'
import { stripeModeOf } from './status'

/** This till's access to the venue's Stripe account, or to the simulation in the demo and in training mode. */
export interface StripeAccount {
  /** Whether this till can make calls. */
  hasKey(): boolean
  call: StripeCall
  /** Starts the simulation if it is not running. Each till has its own. */
  simulation(): Promise<StandIn>
  /** Called whenever something happens in the simulation, which therefore needs no polling. */
  onSimulatedEvent(listener: () => void): void
}

export interface AccountOptions
  extends Pick<Terminal, 'replica' | 'clock' | 'ownDir' | 'running' | 'signal'> {
  key: StripeKey
  /** The URL of a stand-in that takes Stripe's place. Only tests can set it: no flag, variable or setting does. */
  stripeAt?: string | undefined
}

export function createAccount(options: AccountOptions): StripeAccount {
  const { replica, clock, key, running, signal, stripeAt } = options
  const listeners: (() => void)[] = []
  let standIn: Promise<StandIn> | undefined
  let client: { secret: string; call: Promise<StripeCall> } | undefined
  running.atEnd(() =>
    standIn?.then(
      ({ close }) => close(),
      () => {},
    ),
  )

  async function startSimulation(): Promise<StandIn> {
    const { startStandIn } = await import('./stand-in')
    const country = settingOf(replica.state, 'region')?.country
    return startStandIn({
      now: clock.now,
      currency: venueCurrency(replica.state),
      ...(country && { country }),
      limitsRate: false,
      file: join(options.ownDir, 'stripe-simulation.json'),
      onEvent() {
        for (const listener of listeners) listener()
      },
    })
  }

  async function simulation(): Promise<StandIn> {
    if (signal.aborted) throw new Refusal('STRIPE_FAILED', { why: 'unreachable' })
    standIn ??= startSimulation().catch((error: unknown) => {
      standIn = undefined
      throw error
    })
    return standIn
  }

  async function access(): Promise<{ key: string; url: string | undefined }> {
    const mode = stripeModeOf(replica.state)
    if (mode === 'simulation') return simulation()
    const secret = key.current()?.secret
    if (!secret) throw new Refusal('STRIPE_FAILED', { why: mode ? 'no-key' : 'not-set-up' })
    return { key: secret, url: stripeAt }
  }

  return {
    hasKey: () => stripeModeOf(replica.state) === 'simulation' || key.current() !== undefined,
    async call(request) {
      const { key: secret, url } = await access()
      if (client?.secret !== secret) client = { secret, call: openClient(secret, url) }
      return (await client.call)(request)
    },
    simulation,
    onSimulatedEvent: listener => void listeners.push(listener),
  }
}
