import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import type { RestoringTill, RestoringVenue } from './restoring-venue'
import { cash, newSale, seats } from './terminal'
import { smallVenue } from './venue'

type More<Name extends 'commit' | 'reserve'> = Partial<Parameters<TerminalClient['selling'][Name]>[0]>

export const step = () => ({ operationId: newId() })

/** Sells a seat for 40.00, by default in cash. */
export async function sellSeat(
  { page }: Pick<RestoringTill, 'page'>,
  slot: number,
  more: More<'commit'> = {},
) {
  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: seats(slot) })
  return (await page.selling.commit({ ...sale, payments: cash(40_00), ...more })).order
}

export async function reserveSeat(
  { clock }: RestoringVenue,
  { page }: RestoringTill,
  slot: number,
  more: More<'reserve'> = {},
) {
  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: seats(slot) })
  const until = new Date(clock.now() + 3_600_000).toISOString()
  return (await page.selling.reserve({ ...sale, until, customerName: 'Byrne', ...more })).order
}

/** The request body for a web shop's purchase of one standing place. */
export const shopOrder = {
  tickets: [
    { eventId: smallVenue.eventId, ticketType: smallVenue.floor.ticketType, priceType: 'adult', count: 1 },
  ],
  payments: [{ method: 'card', amountMinor: smallVenue.floor.adultMinor, reference: 'ch_1' }],
}

/** Keys that tills write automatically during start-up or recovery. */
const ofUpkeep = /^(audit|ledger|step|terminal|era|recovered|stamp|inbox|told):|^config:date$/

/** All stored keys that a restore must leave unchanged. */
export const booksOf = async (venue: RestoringVenue) =>
  Object.fromEntries(Object.entries(await venue.stored()).filter(([key]) => !ofUpkeep.test(key)))

/** The contents of the tills' files whose names match `names`. */
export async function filesUnder(tills: readonly RestoringTill[], names: RegExp): Promise<string> {
  let text = ''
  for (const { dataDir } of tills)
    for (const name of await readdir(dataDir, { recursive: true }))
      if (names.test(name)) text += await readFile(join(dataDir, name), 'utf8')
  return text
}
