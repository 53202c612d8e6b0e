import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { scannedTicket } from '#shared/codes/ticket-code'
import { unpackPlan } from '#shared/halls/packed'
import { scannedPaper } from '#shared/moves/moved-tickets'
import { publishPlan } from '../../tools/testing/halls'
import { asProposed } from '../../tools/testing/moving'
import { jobIs, seatOn, sellSeats, startPrintingTill, until } from '../../tools/testing/printing-till'
import { openReportingVenue } from '../../tools/testing/reporting-venue'
import { cash, held, startTerminal, type TestTerminal } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { workerCluster } from '../../tools/testing/worker-cluster'

const { eventId } = smallVenue

/** Gives the small venue a hall without row A, and moves its event there. */
async function dropRowA({ halls, moves, seller }: TestTerminal): Promise<void> {
  const loose = unpackPlan((await halls.readLoose(undefined)).pieces)
  const sections = loose.sections.map(section => ({ ...section, rows: section.rows.slice(1) }))
  const asked = { eventId, plan: await publishPlan(halls, { ...loose, sections }) }
  const choices = asProposed(await moves.preview({ ...asked, choices: [] }))
  await moves.move(seller, { ...asked, choices, operationId: newId() })
}

it('prints a moved customer’s new ticket once, and only then invalidates the old one', async () => {
  await using till = await startPrintingTill()
  const { page, printer, namespace } = till
  const { orderId } = (await sellSeats(page, 3)).order
  await until(page, jobIs('printed'))
  await using office = await startTerminal(await workerCluster(), { id: 'T09', namespace })
  await dropRowA(office)
  const scanned = async (sheet: number) => {
    const ticket = scannedTicket(printer.sheets[sheet]?.code ?? '')
    return ticket && scannedPaper(await page.orders.get({ orderId }), ticket)
  }
  expect(await scanned(0)).toMatchObject({ is: 'valid', line: { placeLabel: 'Row B, seat 4' } })

  const [guests] = (await page.moves.guests({ eventId })).guests
  const step = {
    orderId,
    operationId: guests?.printId ?? '',
    places: [{ eventId, areaId: 'hall', slot: 13 }],
  }
  await page.paper.reprint(step)
  expect(await page.paper.reprint(step)).not.toHaveProperty('jobId')
  await expect.poll(() => printer.sheets.map(seatOn)).toEqual(['A 4', 'B 4'])
  expect([await scanned(0), await scanned(1)]).toMatchObject([{ is: 'replaced' }, { is: 'valid' }])
})

it('shows a moved customer in the new seat on the reports’ seating plan', async () => {
  await using venue = await openReportingVenue()
  const { till } = venue
  const { basket: _, ...sale } = await held(till, 3)
  await till.selling.commit(till.seller, { ...sale, payments: cash(smallVenue.hall.adultMinor) })
  await dropRowA(till)
  await venue.caughtUp()
  const rows = await venue.read('seats-packed', { eventId })
  expect(rows.map(row => Object.values(row).slice(0, 3))).toEqual([['hall', 'sold', '[13]']])
})
