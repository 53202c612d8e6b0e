import { keptIn } from '../data-folder'
import { createDrawers } from '../services/drawers/service'
import { createSecondCashier, type Desk, type SecondCashier } from '../services/demonstration/second-cashier'
import type { Pins } from '../services/users/pins'
import { folderOfHosted, type Host, keepHosted } from '../capabilities/hosting'
import type { Running } from '../terminal/running'

const name = 'second-cashier'

/** Gives the demonstration's second cashier a terminal with drawers. A real house never opens it. */
export function openSecondCashier(
  host: Host & { pins: Pins },
  signal: AbortSignal,
  running: Running,
): SecondCashier {
  const hosted = keepHosted(name, host, signal, running)
  let opened: Desk | undefined
  async function desk(): Promise<Desk> {
    if (opened) return opened
    const terminal = await hosted()
    const { provisionalCounts, givenNumbers } = keptIn(folderOfHosted(name, host))
    const drawers = await createDrawers({
      ...terminal,
      witnesses: host.pins,
      provisionalCounts,
      givenNumbers,
    })
    running.atEnd(drawers.stop)
    opened = { ...terminal, drawers }
    return opened
  }
  return running.add(createSecondCashier({ ...host, desk }))
}
