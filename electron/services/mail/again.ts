import type { MailName } from '#shared/mail/contract'
import type { MailState } from '#shared/mail/mail'
import { mailKey } from '../../data/keyspace'
import type { Uses } from '../../terminal/uses'
import { changeMailing } from './mailing'
import { changeMail, onShelf, waiting } from './store'

type ResendDependencies = Uses<'connection' | 'clock'>

const liftStops = ({ connection }: ResendDependencies) => changeMailing(connection, () => ({ stops: {} }))

/** Makes a message due now if it is waiting for a retry or has ended in one of these states. */
const requeue = ({ connection, clock }: ResendDependencies, key: string, states: readonly MailState[]) =>
  changeMail(connection, key, now => {
    const hasFailed = now.state === 'waiting' && now.problem
    return now.dueAt && (hasFailed || states.includes(now.state)) ? waiting(now, clock.now()) : undefined
  })

export async function sendAgain(options: ResendDependencies, name: MailName): Promise<void> {
  await requeue(options, mailKey(name), ['uncertain'])
  await liftStops(options)
}

/** Clears all retry delays. @param states messages in these states are sent again, unless they have been marked as resolved */
export async function sendAllAgain(options: ResendDependencies, states: readonly MailState[]): Promise<void> {
  const { connection, clock } = options
  const keys: string[] = []
  for await (const { key, dueMs } of onShelf(connection, 'waiting')) if (dueMs > clock.now()) keys.push(key)
  if (states.length > 0) for await (const { key } of onShelf(connection, 'trouble')) keys.push(key)
  for (const key of keys) await requeue(options, key, states)
  await liftStops(options)
}
