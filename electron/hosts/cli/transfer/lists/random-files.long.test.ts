import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { answerOf } from '../../../../tools/testing/cli'
import type { Importing } from '../../../../tools/testing/importing'
import { openOldSystem } from '../../../../tools/testing/old-system'
import { soaking } from '../../../../tools/testing/seed'
import { ticketImportsForEachTest } from '../../../../tools/testing/ticket-imports'
import { openSmallVenue } from '../../../../tools/testing/venue'

let venue: Importing
const { agreesWithReportCheck } = ticketImportsForEachTest(answerOf, created => {
  venue = created
})

/** The venue's tickets and old barcodes, in the old system's format. */
async function exported() {
  const path = join(venue.folder, 'out.csv')
  await venue.run('export', 'tickets', path)
  const [, ...rows] = (await readFile(path, 'utf8'))
    .trim()
    .split('\r\n')
    .map(row => row.split(','))
  return {
    tickets: rows
      .map(([, , event, , area, row, seat, , price, , state, , , , name]) =>
        [name, event, area, row, seat, price, state].join(' '),
      )
      .sort(),
    codes: rows.flatMap(([, code]) => code || []).sort(),
  }
}

/** Imports four files from an old system and compares the venue with that system after each one. Then undoes all four. */
async function follow(
  old: ReturnType<typeof openOldSystem>,
  fileOf: (day: string) => string[],
  answer: string,
) {
  await openSmallVenue(venue.foyer.keys)
  const steps = []
  for (const day of ['2025-12-01', '2025-12-02', '2025-12-03', '2025-12-04']) {
    const [name, before, file] = [`${day}.csv`, old.valid(), fileOf(day)]
    steps.push({ name, before, file })
    const shown = steps.map(step => step.file.join('\n')).join('\n\n')
    const imported = (...flags: string[]) =>
      venue.imported(name, file, '--answers', `later-file=${answer}`, ...flags)
    const { wouldWrite } = await imported('--trial')
    expect(await imported(), shown).toMatchObject({ ok: true, written: wouldWrite })
    expect(await exported(), shown).toEqual(old.valid())
    expect(await imported(), shown).toMatchObject({ ok: true, written: 0 })
  }
  await agreesWithReportCheck()
  for (const { name, before } of steps.reverse()) {
    expect(await venue.takenBack(name)).toMatchObject({ stay: [] })
    expect(await exported(), name).toEqual(before)
  }
}

const seeds = soaking ? [1, 2, 3, 14, 19, 34] : [1]

it.each(seeds)('applies full lists of orders (seed %i)', seed => {
  const old = openOldSystem(seed)
  return follow(old, old.nextFile, 'all')
})

it.each(seeds)('applies daily lists of sales and returns (seed %i)', seed => {
  const old = openOldSystem(seed, { needsNumbers: true })
  return follow(old, old.nextDay, 'adds')
})
