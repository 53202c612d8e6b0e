import { isRefusal } from '#shared/contract/refusals'
import { allUnder } from '../../../cluster/etcd/all-under'
import { seededRandom } from '../../../services/demo/venue/random'
import { orderIn } from '../../../services/orders'
import { operations } from './operations'
import { letGo } from './operations/baskets'
import type { ChaosOperation } from './operations/operation'
import { note } from './operations/steps'
import type { ChaosWindow } from './window'

/** A window for tests without faults, which run one operation at a time. Any error other than a refusal is thrown. */
export function serialWindow(terminal: ChaosWindow['terminal']): ChaosWindow & { refusals: string[] } {
  const refusals: string[] = []
  const attempt: ChaosWindow['recorder']['attempt'] = (_operation, _subject, work) =>
    work().then(
      value => ({ outcome: 'ok', value }),
      (error: unknown) => {
        if (!isRefusal(error)) throw error
        refusals.push(error.code)
        return { outcome: 'refused', code: error.code }
      },
    )
  const own = { random: seededRandom(), held: [], unsettled: [], sold: [], visits: [] }
  return { terminal, clock: terminal.clock, recorder: { attempt }, refusals, ...own }
}

/** Makes the window remember the venue's orders, whichever till made them. */
export async function readOrdersInto(window: ChaosWindow): Promise<void> {
  const kvs = await allUnder(window.terminal.connection, 'order:')
  window.sold = []
  for (const order of kvs.sort((a, b) => a.createRevision - b.createRevision).map(orderIn))
    if (order) note(window, order)
}

export const operationsNamed = (...names: string[]) => operations.filter(({ name }) => names.includes(name))

const [hold] = operationsNamed('hold')

/** Whether an operation is possible, given a basket if it needs one. */
export const isPossible = (window: ChaosWindow, { can }: ChaosOperation): boolean =>
  can?.({ ...window, held: [{ basketId: '', orderId: '', lines: [] }] }) ?? true

/** Runs an operation, with a new basket if it needs one. */
export async function perform(window: ChaosWindow, operation: ChaosOperation): Promise<void> {
  if (operation.can?.(window) === false) await hold?.run(window)
  if (operation.can?.(window) ?? true) await operation.run(window)
  for (const basket of window.held) await letGo(window, basket)
}
