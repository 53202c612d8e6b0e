import { keptIn } from '../../cluster/data-folder'
import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import type { Drawers } from '../drawers'
import type { Orders } from '../orders'
import type { SellingService } from '../selling'
import { createPaper } from './service'
import type { SystemPrinters } from './system/host'

export { type Bundle, bundlePdf } from './bundles'
export { whereabouts } from './documents/places'
export { locatedAt } from './documents/ticket'
export { letterheadOf, paperVenue } from './documents/venue'
export { wordingOf } from './documents/wording'
export { inkOn } from './drawing/contrast'
export { type Letter, lettersPdf } from './letters'
export type { PrintService } from './service'
export type { SystemPrinters } from './system/host'

type PrintDependencies = {
  selling: SellingService
  drawers: Drawers
  orders: Orders
  /** The system's printers, if the host can print to them. */
  printers?: SystemPrinters | undefined
}

export const paperCapability = capability({
  alsoIn: ['training'],
  async start(terminal: Terminal & PrintDependencies) {
    const { running, patience, selling, drawers, ownDir: dataDir } = terminal
    const { ticketKey } = keptIn(dataDir)
    const paper = running.add(
      await patience.untilReached(() => createPaper({ ...terminal, dataDir, ticketKey })),
    )
    selling.onDone(paper.after)
    drawers.onDone(paper.afterDrawer)
    await patience.untilReachedOrMended(paper.listTicketKey)
    return { paper }
  },
  async recover({ selling, paper }) {
    for (const { order } of selling.recovered()) await paper.recovered(order)
    await paper.recoverClosings()
  },
  routes: ({ paper, selling }): Routes<'paper'> => ({
    paper: {
      ...paper,
      jobs: (_, signal) => paper.desk.follow(undefined, signal),
      async reprint(by, step) {
        const order = await selling.reissue(by, step)
        return { order, ...(await paper.reprinted(order, step.places)) }
      },
    },
  }),
})
