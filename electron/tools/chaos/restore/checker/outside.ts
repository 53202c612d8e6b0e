import { type ChaosKeyspace, type ChaosViolation, isKind } from '../../checker/world'
import type { Age, ChaosMail, RestoreHistory } from '../history'
import { openIn, type RestoredValue } from './reading'

/** Changes made within this time before a till is killed may not have reached its disk. */
const journalLagMs = 1_000

/**
 * The keys of emails that were delivered twice. Excludes emails that only the offline till had recorded, since no other
 * till could know about them.
 */
export function mailedTwice({
  mails,
  leftAloneAt,
  ages,
}: Pick<RestoreHistory, 'mails' | 'leftAloneAt'> & { ages: readonly Pick<Age, 'endedAt'>[] }): string[] {
  const isKnown = ({ at }: ChaosMail) =>
    !leftAloneAt.some(from => {
      const { endedAt = from } = ages.find(age => age.endedAt > from) ?? {}
      return from - journalLagMs < at && at <= endedAt
    })
  return mails.flatMap((mail, n) => {
    const earlier = mails.slice(0, n).filter(({ key }) => key === mail.key)
    return earlier.some(one => isKnown(one) || !isKnown(mail)) ? mail.key : []
  })
}

/** Checks what the shop and the email recipients observed. `world` is the final state of the store. */
export function outsideViolations(history: RestoreHistory, world: ChaosKeyspace): ChaosViolation[] {
  const { calls, servedRevoked, ages } = history
  const restoredAt = ages.at(-2)?.endedAt ?? 0
  const orders = [
    ...[...world].flatMap(([key, { value }]) => (isKind('order', key) ? [value] : [])),
    ...openIn(world, 'lost').map(({ order = {} }) => order as RestoredValue),
  ]
  const violations: ChaosViolation[] = []
  for (const { idempotencyKey, orderIds, confirmedAt = 0 } of calls) {
    const made = orders
      .filter(({ payments = [] }) =>
        (payments as RestoredValue[]).some(({ reference }) => reference === idempotencyKey),
      )
      .map(({ orderId }) => String(orderId))
    const all = [...new Set([...orderIds, ...made])]
    const about = `call ${idempotencyKey}: ${all.join(', ')}`
    if (all.length > 1) violations.push({ rule: 'one-call-two-orders', counts: 'duplicated', about })
    else if (all.length > made.length) violations.push({ rule: 'answered-and-lost', counts: 'lost', about })
    else if (confirmedAt > restoredAt && !world.has(`order:${all[0]}`))
      violations.push({ rule: 'confirmed-and-missing', counts: 'lost', about })
  }
  for (const about of mailedTwice(history))
    violations.push({ rule: 'mailed-twice', counts: 'duplicated', about })
  if (servedRevoked > 0)
    violations.push({ rule: 'revoked-and-served', counts: 'other', about: `${servedRevoked} calls` })
  return violations
}
