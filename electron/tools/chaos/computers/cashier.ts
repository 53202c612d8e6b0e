import { setTimeout as pause } from 'node:timers/promises'
import type { Computer } from '../../testing/computers/computer'
import { until } from '../../testing/computers/until'

/** @returns a function that finishes the sale still in flight at the end, so that no outcome stays unknown */
export async function keepSelling(computer: Computer, over: AbortSignal, betweenSalesMs = 100) {
  let trySale = computer.beginSale()
  for (; !over.aborted; await pause(betweenSalesMs))
    if (await trySale().catch(() => false)) trySale = computer.beginSale()
  return () => until(`${computer.name} finishes its sale`, trySale)
}
