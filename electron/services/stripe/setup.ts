import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { coded } from '#shared/languages/coded'
import type { StripeSetup } from '#shared/stripe/contract'
import { modeOfKey } from '#shared/stripe/stripe'
import type { Compare } from '../../cluster/etcd/model'
import { keyspace, prefixEnd } from '../../data/keyspace'
import { keptOf, settingOf } from '../../data/replica'
import { caughtUp } from '../../terminal/caught-up'
import { editRecord } from '../../terminal/edit-record'
import type { TerminalParts } from '../../terminal/uses'
import { openClient } from './client'
import type { StripeKey } from './key'
import { missingPermissions } from './permissions'
import { accountOf, changeStatus, isPractice, stripeModeOf } from './status'

const { paymentRequest, queuedRefund, config } = keyspace

/** Connects the venue to a Stripe account, and disconnects it. The key is never returned. */
export function createSetup(
  options: TerminalParts & { key: StripeKey; stripeAt?: string | undefined },
): Service<'stripe', 'setup' | 'connect' | 'disconnect'> {
  const { key, stripeAt } = options
  const edit = { kind: config.stripe, key: config.stripe.key(), what: coded.thing.stripe() }

  async function setup(): Promise<StripeSetup> {
    const state = await caughtUp(options)
    const account = accountOf(state)
    return {
      mode: stripeModeOf(state),
      isPractice: isPractice(state),
      account: account && { accountId: account.accountId, name: account.name },
      keptBy: key.current()?.keptBy,
      keyAt: ((account && settingOf(state, 'stripeStatus')?.keyAt) ?? []).map(terminalId => ({
        terminalId,
        name: state.terminals.get(terminalId)?.name ?? terminalId,
        isRunning: state.presences.has(terminalId),
      })),
      provenAt: settingOf(state, 'stripeProof')?.at,
    }
  }

  /** Links and refunds can be finished only at the account, or in the simulation, where they began. */
  async function whileIdle(): Promise<Compare[]> {
    const state = await caughtUp(options)
    const [links, refunds] = [keptOf(state, paymentRequest).size, keptOf(state, queuedRefund).size]
    if (links + refunds > 0) throw new Refusal('STRIPE_IN_USE', { links, refunds })
    return [paymentRequest.prefix(), queuedRefund.prefix()].map(prefix => ({
      key: prefix,
      rangeEnd: prefixEnd(prefix),
      target: 'mod',
      is: '<',
      revision: state.revision + 1,
    }))
  }

  /** Checks everything that needs no request first, so that a key of the wrong kind is sent nowhere. */
  async function accountFor(secret: string) {
    const state = await caughtUp(options)
    const mode = modeOfKey(secret)
    const refuse = (why: Refusal<'STRIPE_KEY_REFUSED'>['data']['why']) =>
      new Refusal('STRIPE_KEY_REFUSED', { why })
    if (!mode) throw refuse('not-a-key')
    if ((mode === 'test') !== isPractice(state)) throw refuse(mode === 'test' ? 'needs-live' : 'needs-test')
    if (mode === 'live' && !accountOf(state) && !settingOf(state, 'stripeProof')) throw refuse('not-proven')
    const call = await openClient(secret, stripeAt)
    const lacks = await missingPermissions(call)
    if (lacks.length > 0) throw new Refusal('STRIPE_KEY_REFUSED', { why: 'lacks', lacks })
    const { id, business_profile, settings } = await call(stripe => stripe.accounts.retrieveCurrent())
    return { accountId: id, name: business_profile?.name ?? settings?.dashboard.display_name ?? id, mode }
  }

  return {
    setup,
    async connect(by, { operationId, key: secret }) {
      const account = await accountFor(secret)
      const { accountId, mode } = account
      await editRecord(options, { ...edit, by, operationId }, async now => {
        if (now?.mode === mode && now.accountId !== accountId)
          throw new Refusal('STRIPE_KEY_REFUSED', { why: 'other-account' })
        if (now?.mode === mode) return { value: account, action: 'stripe-key-saved', detail: {} }
        const compare = mode === 'test' ? await whileIdle() : []
        return { value: account, action: 'stripe-account-set', detail: { accountId }, compare }
      })
      await caughtUp(options)
      await key.save(accountId, secret)
      await changeStatus(options, () => ({ trouble: undefined }))
      return setup()
    },
    async disconnect(by, { operationId }) {
      await editRecord(options, { ...edit, by, operationId }, async now =>
        now
          ? {
              value: undefined,
              action: 'stripe-account-set',
              detail: { accountId: null },
              compare: await whileIdle(),
            }
          : { value: undefined },
      )
      await changeStatus(options, () => ({ checkedAt: undefined, trouble: undefined, readTo: undefined }))
      await caughtUp(options)
      await key.job.look()
      return setup()
    },
  }
}
