import type { DiskPhase } from '#shared/base/stopped-phases'
import type { CardDeviceKind } from '#shared/cards/card-device'
import type { PrinterView } from '#shared/paper/contract'
import type { WarehouseState } from '#shared/reports/contract'
import { freeBytes } from '../../../platform/files/free-bytes'
import type { ReadinessChecks } from '.'

const gigabyte = 1_000_000_000
/** An embedded node's data may grow to 4 GB, and a full disk stops it. */
export const diskWanted = { enough: 5 * gigabyte, least: gigabyte }

/** Checks this computer and its devices. */
export function tillChecks(till: {
  dataDir: string
  diskFault: Promise<DiskPhase | undefined>
  printer(): Promise<PrinterView>
  cardDevice(): CardDeviceKind | undefined
  /** Undefined until a report is requested, because opening the reporting copy is too slow for this check. */
  reports(): WarehouseState | undefined
}): Pick<ReadinessChecks, 'disk' | 'printer' | 'cards' | 'reports'> {
  return {
    async disk() {
      const state = await till.diskFault
      if (state) return { is: 'not-ready', state }
      const figure = await freeBytes(till.dataDir)
      const is = figure < diskWanted.least ? 'not-ready' : figure < diskWanted.enough ? 'mind' : 'ready'
      return { is, figure }
    },
    async printer() {
      const { state, paperLow } = await till.printer()
      if (state === 'ready' && paperLow) return { is: 'mind', state: 'paper-low' }
      return { is: state === 'ready' || state === 'none' ? 'ready' : 'not-ready', state }
    },
    cards: () => ({ is: till.cardDevice() === 'simulated' ? 'not-ready' : 'ready' }),
    reports: () => ({ is: till.reports()?.phase === 'failed' ? 'mind' : 'ready' }),
  }
}
