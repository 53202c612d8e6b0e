import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { openSmallHouse } from '../../../testing/house'
import type { Importing } from '../../../testing/importing'
import { openOldSystem } from '../../../testing/old-system'
import { ticketImportsForEachTest } from '../../../testing/ticket-imports'
import { answerOf } from '../../testing'

let house: Importing
const { agreesWithBookKeeper } = ticketImportsForEachTest(answerOf, own => {
  house = own
})

/** The house's tickets and old barcodes, as the old system words them. */
async function exported() {
  const path = join(house.folder, 'out.csv')
  await house.run('export', 'tickets', path)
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

const seeds = Array.from({ length: 10 }, (_, n) => n + 10)

it.each(seeds)(
  'has what an old system has after each of its files, and takes them all back (seed %i)',
  async seed => {
    await openSmallHouse(house.foyer.keys)
    const old = openOldSystem(seed)
    const steps = []
    for (const name of ['a.csv', 'b.csv', 'c.csv', 'd.csv']) {
      const [before, file] = [old.valid(), old.nextFile()]
      steps.push({ name, before, file })
      const shown = steps
        .slice(-2)
        .map(own => own.file.join('\n'))
        .join('\n\n')
      const imported = (...flags: string[]) =>
        house.imported(name, file, '--answers', 'later-file=all', ...flags)
      const { wouldWrite } = await imported('--trial')
      expect(await imported(), shown).toMatchObject({ ok: true, written: wouldWrite })
      expect(await exported(), shown).toEqual(old.valid())
      expect(await imported(), shown).toMatchObject({ ok: true, written: 0 })
    }
    await agreesWithBookKeeper()
    for (const { name, before } of steps.reverse()) {
      expect(await house.takenBack(name)).toMatchObject({ stay: [] })
      expect(await exported(), name).toEqual(before)
    }
  },
)
