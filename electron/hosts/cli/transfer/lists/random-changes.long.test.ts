import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { ImportCheckRow } from '#shared/imports/file/outcome'
import { seededRandom } from '../../../../services/demo/venue/random'
import {
  operationsNamed,
  perform,
  readOrdersInto,
  serialWindow,
} from '../../../../tools/chaos/till/serial-window'
import { answerOf } from '../../../../tools/testing/cli'
import type { Importing } from '../../../../tools/testing/importing'
import { openOldSystem } from '../../../../tools/testing/old-system'
import { soaking } from '../../../../tools/testing/seed'
import { startTerminal } from '../../../../tools/testing/terminal'
import { ticketImportsForEachTest } from '../../../../tools/testing/ticket-imports'
import { openSmallVenue } from '../../../../tools/testing/venue'
import { workerCluster } from '../../../../tools/testing/worker-cluster'

let venue: Importing
const { agreesWithReportCheck } = ticketImportsForEachTest(answerOf, created => {
  venue = created
})

const changes = operationsNamed('refund', 'print again', 'exchange', 'collect', 'split a reservation')

/** Randomly refunds, reprints, exchanges, collects or splits the imported orders. */
async function changeOrders(seed: number) {
  const { keys } = venue.foyer
  await using till = await startTerminal(await workerCluster(), { id: 'T09', namespace: keys.namespace })
  const window = { ...serialWindow(till), random: seededRandom('cashier', seed) }
  for (let step = 0; step < 25; step++) {
    await till.caughtUp()
    await readOrdersInto(window)
    await perform(window, window.random.pick(changes))
  }
  expect(window.sold.filter(({ order }) => order.steps).length).toBeGreaterThan(1)
}

it.each(soaking ? [1, 2, 3, 5, 6, 8] : [1])(
  'neither the last file nor the venue’s own export undoes changes made here (seed %i)',
  async seed => {
    await openSmallVenue(venue.foyer.keys)
    const old = openOldSystem(seed)
    const files = [old.nextFile(), old.nextFile()]
    const imported = (n: number, ...flags: string[]) =>
      venue.imported(`${n}.csv`, files[n] ?? [], '--answers', 'later-file=all', ...flags)
    for (const n of files.keys()) await imported(n)
    await changeOrders(seed)

    const again = await imported(1, '--trial')
    const shown = `${files[1]?.join('\n')}\n\n${again.said}`
    expect(again, shown).toMatchObject({ ok: true, wouldWrite: 0 })
    expect(again.said, shown).not.toContain('missing from this one')
    for (const { old: listed, new: here, changedHere } of again.proof as ImportCheckRow[])
      expect(here.minor + (changedHere?.minor ?? 0), shown).toBe(listed.minor)

    const path = join(venue.folder, 'own.csv')
    const { written } = await venue.run('export', 'tickets', path)
    const { said } = await venue.run('import', path, '--trial')
    const exported = `${shown}\n\n${await readFile(path, 'utf8')}\n${said}`
    expect(said, exported).toContain(`Already imported: ${written}.`)
    expect(said, exported).not.toContain('missing from this one')
    await agreesWithReportCheck()
  },
)
