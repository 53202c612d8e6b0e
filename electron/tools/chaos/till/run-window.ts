import { setTimeout as pause } from 'node:timers/promises'
import { letGo } from './operations/baskets'
import type { ChaosOperation } from './operations/operation'
import type { ChaosWindow } from './window'

/** Runs random operations while `isWorking` is true, then settles and releases anything still open. */
export async function runWindow(
  window: ChaosWindow,
  known: readonly ChaosOperation[],
  thinkMs: number,
  isWorking: () => boolean,
): Promise<void> {
  while (isWorking()) {
    await pause(window.random.next() * 2 * thinkMs)
    const possible = known.filter(operation => operation.can?.(window) ?? true)
    if (possible.length > 0) await window.random.weighted(possible, ({ weight }) => weight).run(window)
  }
  for (let tries = 0; window.unsettled.length > 0 && tries < 20; tries++) {
    await window.unsettled.shift()?.settle()
  }
  for (const basket of [...window.held]) await letGo(window, basket)
}
