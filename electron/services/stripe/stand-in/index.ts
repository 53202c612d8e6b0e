import { pageUrl } from './checkout'
import { openPage } from './customer'
import { withheldBy } from './keys'
import { type Context, find, newId } from './ledger'
import type { ReaderState } from './objects'
import { cancel, requireStatus, testCards } from './payments'
import { changeDispute, createRefund, finishRefund, openDispute } from './refunds'
import { serve } from './server'
import { openWorld } from './state'
import { cancelAtReader, present, presentUnconfirmed } from './terminal'

export interface StandInOptions {
  now?: () => number
  /** The country of every account, `GB` by default. It decides the currency unless that is given. */
  country?: string
  /** The accounts' default currency, and the only one that readers take. */
  currency?: string
  delayMs?: number
  limitsRate?: boolean
  /** Keeps the state, and the port if it is still available, across restarts. */
  file?: string
  onEvent?(): void
}

export type StandIn = Awaited<ReturnType<typeof startStandIn>>

const currencies: Record<string, string> = {
  AU: 'aud',
  CA: 'cad',
  CH: 'chf',
  GB: 'gbp',
  JP: 'jpy',
  NZ: 'nzd',
  US: 'usd',
}
const firstAccount = 'acct_simulation'

/** Starts a simulation of Stripe on the loopback address. Its methods play the parts of customers, banks and the dashboard. */
export async function startStandIn(options: StandInOptions = {}) {
  const { now = Date.now, country = 'GB', currency = currencies[country] ?? 'eur', file } = options
  const onEvent = () => queueMicrotask(() => options.onEvent?.())
  const world = await openWorld({ now, country, currency: currency.toLowerCase(), file, onEvent })
  const { state } = world
  if (state.port === 0) state.keys.set(state.key, { account: firstAccount, livemode: false, lacks: [] })
  const server = await serve(world, options)
  for (const { links, sessions } of state.ledgers.values())
    for (const page of [...links.values(), ...sessions.values()]) page.url &&= pageUrl(world.url(), page.id)
  await world.save().catch(async (error: unknown) => {
    await server.close()
    throw error
  })

  /** If this write fails, the next request or `close` repeats it and reports the error. */
  const saveSoon = () => void world.save().catch(() => {})

  function change(id: string, act: (context: Context) => unknown): void {
    const context = world
      .contexts()
      .find(({ intents, refunds, readers }) => intents.has(id) || refunds.has(id) || readers.has(id))
    if (!context) throw new Error(`The stand-in has no object ${id}.`)
    act(context)
    saveSoon()
  }

  /** Copies of a table's objects, oldest first within each account. */
  const snapshot =
    <T>(tableOf: (context: Context) => Map<string, T>) =>
    (): T[] =>
      structuredClone(world.contexts().flatMap(context => [...tableOf(context).values()]))

  return {
    ...server,
    url: world.url(),
    /** A test key with every permission. */
    key: state.key,
    /** `lacks` names permissions, such as `rak_charge_write`, or paths, such as `refunds`. */
    addKey({
      mode = 'test',
      account = firstAccount,
      lacks = [],
    }: {
      mode?: 'test' | 'live'
      account?: string
      lacks?: string[]
    } = {}): string {
      const secret = newId(`rk_${mode}`)
      state.keys.set(secret, { account, livemode: mode === 'live', lacks: lacks.flatMap(withheldBy) })
      saveSoon()
      return secret
    },
    revoke(key: string): void {
      state.keys.delete(key)
      saveSoon()
    },
    open: (url: string) => openPage(world, url),
    present: (readerId: string, card: keyof typeof testCards | 'cancel' | 'connection-error' = 'good') =>
      change(readerId, context => {
        const reader = find(context.readers, readerId)
        if (card === 'cancel') cancelAtReader(context, reader)
        else if (card === 'connection-error') presentUnconfirmed(context, reader)
        else present(context, reader, testCards[card], card === 'interac' ? 'interac_present' : undefined)
      }),
    setReader: (readerId: string, readerState: ReaderState) =>
      change(readerId, context => {
        find(context.readers, readerId).status = readerState === 'offline' ? 'offline' : 'online'
        context.readerStates.set(readerId, readerState)
      }),
    refundInDashboard: (intentId: string, amount?: number) =>
      change(intentId, context =>
        createRefund(
          context,
          { payment_intent: intentId, ...(amount === undefined ? {} : { amount }) },
          'online',
        ),
      ),
    dispute: (intentId: string) => change(intentId, context => openDispute(context, intentId)),
    closeDispute: (intentId: string, as: 'won' | 'lost') =>
      change(intentId, context => changeDispute(context, intentId, as)),
    appealDispute: (intentId: string) =>
      change(intentId, context => changeDispute(context, intentId, 'appeal_under_review')),
    /** While refunds are held, new ones stay pending for lack of funds. */
    holdRefunds(isHeld: boolean): void {
      state.holdsRefunds = isHeld
      for (const context of isHeld ? [] : world.contexts())
        for (const refund of context.refunds.values())
          if (refund.status === 'pending') finishRefund(context, refund, 'succeeded')
      saveSoon()
    },
    failRefund: (refundId: string) =>
      change(refundId, context => finishRefund(context, find(context.refunds, refundId), 'failed')),
    /** Lets an authorisation run out now. */
    lapse: (intentId: string) =>
      change(intentId, context => {
        const intent = find(context.intents, intentId)
        requireStatus(intent, 'released', 'requires_capture')
        cancel(context, intent, 'expired')
      }),
    intents: snapshot(context => context.intents),
    refunds: snapshot(context => context.refunds),
    links: snapshot(context => context.links),
    sessions: snapshot(context => context.sessions),
    readers: snapshot(context => context.readers),
  }
}
