import { Refusal } from '#shared/contract/refusals'
import { backgroundJob } from '../../cluster/background-job'
import { fileSecrets, keptIn, type SecretStore, unseal } from '../../cluster/data-folder'
import { keyspace } from '../../data/keyspace'
import { settingOf } from '../../data/replica'
import { caughtUp } from '../../terminal/caught-up'
import type { TerminalParts } from '../../terminal/uses'
import { accountOf, changeStatus } from './status'

export interface KeyOptions extends TerminalParts {
  ownDir: string
  secrets?: SecretStore | undefined
}

/**
 * Stores the Stripe key on this till. Its background job publishes whether the till has the key, and deletes the key once
 * the venue has been disconnected from its account.
 */
export async function keepKey(options: KeyOptions) {
  const { replica, terminalId, secrets = fileSecrets } = options
  const file = keptIn(options.ownDir).stripeKey
  let stored = await file.read()
  let secret = await unseal(stored, secrets)

  const current = () =>
    secret && stored && stored.accountId === accountOf(replica.state)?.accountId
      ? { secret, keptBy: stored.keptBy }
      : undefined
  const isListed = () => settingOf(replica.state, 'stripeStatus')?.keyAt.includes(terminalId) === true
  const isObsolete = () => stored !== undefined && stored.accountId !== accountOf(replica.state)?.accountId
  const isOutOfStep = () => isObsolete() || isListed() !== (current() !== undefined)

  const job = backgroundJob(options, {
    name: 'stripe-key',
    does: 'maintain the Stripe key',
    everyMs: Number.POSITIVE_INFINITY,
    againMs: 30_000,
    atOnce: true,
    async work() {
      if (!isOutOfStep()) return
      await caughtUp(options)
      if (isObsolete()) {
        await file.write(undefined)
        stored = secret = undefined
      }
      await changeStatus(options, ({ keyAt }) => ({
        keyAt: [...keyAt.filter(till => till !== terminalId), ...(current() ? [terminalId] : [])].sort(),
      }))
    },
    onClose: replica.onChange(({ anew, kinds }) => {
      if ((anew || kinds.has(keyspace.config.stripe.name)) && isOutOfStep()) job.soon()
    }),
  })

  return {
    job,
    /** This till's key for the venue's account. */
    current,
    /** @throws Refusal `DISK_FAILED` */
    async save(accountId: string, key: string): Promise<void> {
      const next = { accountId, keptBy: await secrets.keptBy(), sealed: await secrets.seal(key) }
      await file.write(next).catch((cause: unknown) => {
        throw new Refusal('DISK_FAILED', {}, { cause })
      })
      stored = next
      secret = key
      await job.look()
    },
  }
}
export type StripeKey = Awaited<ReturnType<typeof keepKey>>
