import { newId } from '#shared/base/ids'
import { draftOf, hasNews, scopeOf } from '#shared/drawers/settlement'
import { statementIn, statementQuestion } from '#shared/drawers/statement'
import type { Services } from '../../../application/capabilities'
import { allUnder } from '../../../cluster/etcd/all-under'
import { keyspace } from '../../../data/keyspace'
import { operations } from '../till/operations'
import type { ChaosOperation } from '../till/operations/operation'
import { aSale, hasSold } from '../till/operations/steps'
import { manager } from '../till/window'

/** The minimum number of customers to keep. Erasures choose among this many of the oldest customers, who are in the backup. */
export const fewCustomers = 3

/** @throws Refusal if the reports are not ready, or if there is a concurrent sale for one of the performances */
export async function settle(
  { settlements, warehouse }: Pick<Services, 'settlements' | 'warehouse'>,
  eventIds: string[],
  currency: string,
): Promise<void> {
  const { settlements: closed, last } = await settlements.settlements({})
  const covered = scopeOf(closed, eventIds, currency)?.eventIds ?? []
  const [figures] = (await warehouse.read([statementQuestion(covered, currency)])).map(statementIn)
  const seen =
    figures && draftOf(closed, { eventIds, currency, ...figures, last }, { shareBasisPoints: 50_00 })
  if (seen && hasNews(seen))
    await settlements.settle(manager, { operationId: newId(), eventIds, seen, paidBy: 'transfer' })
}

/** The standard chaos test operations, plus those that need the full application. */
export const operationsOf = ({
  connection,
  customers,
  drawers,
  mail,
  settlements,
  warehouse,
}: Services): ChaosOperation[] => [
  // Create customers more often, so that there are enough to erase.
  ...operations
    .filter(({ notIn }) => !notIn)
    .map(one => (one.name === 'make a customer' ? { ...one, weight: 4 } : one)),
  {
    name: 'erase a customer',
    weight: 3,
    async run({ recorder, random }) {
      const users = await allUnder(connection, keyspace.user.prefix()).catch(() => [])
      const living = users.map(kv => keyspace.user.read(kv)).filter(({ erasedAt }) => !erasedAt)
      if (living.length <= fewCustomers) return
      const { username } = random.pick(living.slice(0, fewCustomers))
      await recorder.attempt('erase a customer', { does: 'erase-customer', username }, () =>
        customers.erase(manager, { username, operationId: newId() }),
      )
    },
  },
  {
    name: 'answer for the numbers on paper',
    weight: 100,
    can: () => Boolean(drawers.state.state().asksPaperOf),
    async run({ recorder }) {
      await recorder.attempt('answer for the numbers on paper', { does: 'nothing-checked' }, () =>
        drawers.goOnAfter(manager, { operationId: newId(), numbers: {} }),
      )
    },
  },
  {
    name: 'settle a performance',
    weight: 2,
    // Only one till runs settlements, because each till that does so needs a reporting process.
    can: window => window.terminal.id === 'T01' && hasSold(window),
    async run(window) {
      const { currency, lines } = aSale(window).order
      const eventIds = lines.slice(0, 1).map(({ eventId }) => eventId)
      await window.recorder.attempt('settle a performance', { does: 'nothing-checked' }, () =>
        settle({ settlements, warehouse }, eventIds, currency),
      )
    },
  },
  {
    name: 'send an order by e-mail',
    weight: 2,
    can: hasSold,
    async run(window) {
      const operationId = newId()
      const { orderId } = aSale(window).order
      await window.recorder.attempt('send an order by e-mail', { does: 'nothing-checked' }, () =>
        mail.send(manager, { operationId, orderId, address: `${operationId}@example.test` }),
      )
    },
  },
]
