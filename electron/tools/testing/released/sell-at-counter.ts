import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import type { HallPlan, PlanSeat } from '#shared/halls/plan'
import { savePlan } from '#shared/halls/save-plan'
import { gridPlan } from '#shared/testing/grid-plan'
import { sellSeats } from '../printing-till'
import { cash, newSale, seats } from '../terminal'
import { smallVenue } from '../venue'

async function sellInEveryWay(page: TerminalClient): Promise<void> {
  const { eventId, hall } = smallVenue
  const place = (slot: number) => ({ eventId, areaId: hall.areaId, slot })
  const on = ({ order }: { order: { orderId: string } }) => ({ orderId: order.orderId, operationId: newId() })
  const held = async (slot: number) => {
    const sale = newSale()
    await page.selling.hold({ ...sale, wanted: seats(slot) })
    return sale
  }
  const tomorrow = new Date(Date.now() + 86_400_000).toISOString()
  const to = { method: 'cash' } as const

  await page.orders.refund({ ...on(await sellSeats(page, 0, 1)), places: [place(1)], amountMinor: 40_00, to })
  await page.orders.void(on(await sellSeats(page, 2)))
  const exchanged = on(await sellSeats(page, 3))
  await page.orders.exchange({
    ...exchanged,
    from: [place(3)],
    basketId: (await held(4)).basketId,
    payments: [],
    to,
  })
  await page.selling.reserve({ ...(await held(5)), until: tomorrow, customerName: 'Ní Bhriain' })
  const school = {
    name: 'Scoil Bhríde',
    street: 'Main Street 1',
    postalCode: 'D02',
    city: 'Dublin',
    country: 'IE',
  }
  await page.selling.invoice({ ...(await held(6)), to: school, dueAt: tomorrow })
  await page.selling.beginPayment({ ...(await held(7)), payments: [{ method: 'card', amountMinor: 40_00 }] })
  await page.codes.issueGift({ operationId: newId(), code: 'GIFT', amountMinor: 25_00, currency: 'EUR' })
  const discount = { kind: 'percentage', basisPoints: 5_000 } as const
  await page.codes.setVoucher({
    operationId: newId(),
    code: 'HALF',
    wanted: { name: 'Half', discount, maxUses: 3 },
  })
  const gift = { method: 'gift', amountMinor: 8_00, code: 'GIFT' } as const
  await page.selling.commit({ ...(await held(8)), vouchers: ['HALF'], payments: [gift, ...cash(12_00)] })
}

/** Publishes a plan and sells one of its seats. Then moves the performance to a second version of the plan without that seat. */
async function sellInOwnHall(page: TerminalClient): Promise<void> {
  const layout = { hallId: 'loft', layoutId: 'usual' }
  const to = { ...layout, editorId: newId() }
  const publish = async (drawn: HallPlan) => {
    const { textId } = await savePlan(page.halls, to, drawn)
    return { ...layout, ...(await page.halls.publish({ ...to, textId })) }
  }
  await page.halls.create({ ...layout, name: 'Loft', layoutName: 'Usual', licensedCapacity: 20 })
  await page.halls.open({ hallId: 'loft', editorId: to.editorId, takeOver: false })
  const change = ({ seatId }: PlanSeat) =>
    seatId === 's1-2-4' ? { heldFor: 'artist' as const } : { door: '2' }
  const first = gridPlan({ rows: 2, seats: 4, change })
  const eventId = 'reading'
  const start = new Date(Date.now() + 86_400_000).toISOString()
  const words = { name: 'Reading', presenter: '', type: 'Talk', location: 'Loft', description: '' }
  const prices = [{ priceType: 'adult', name: 'Adult', priceMinor: 10_00 }]
  await page.events.create({
    operationId: newId(),
    eventId,
    slug: eventId,
    status: 'on-sale',
    details: { ...words, start, doors: null, salesFrom: null, salesUntil: null, currency: 'EUR' },
    plan: await publish(first),
    areas: [],
    ticketTypes: [
      { type: 'a', name: 'Front', note: '', sells: { by: 'zones', zones: ['a'] }, prices, perOrder: null },
    ],
  })
  const wanted = {
    pick: 'slot',
    eventId,
    areaId: 's1',
    slot: 0,
    ticketType: 'a',
    priceType: 'adult',
  } as const
  await page.selling.sellAtOnce({
    orderId: newId(),
    wanted: [wanted],
    expectedMinor: 10_00,
    payments: cash(10_00),
  })
  const plan = await publish(
    gridPlan({ rows: 2, seats: 4, change: seat => (seat.seatId === 's1-1-1' ? null : change(seat)) }),
  )
  const { parties } = await page.moves.preview({ eventId, plan, choices: [] })
  const choices = parties.map(({ partyId }) => ({ partyId, seats: [{ areaId: 's1', slot: 1 }] }))
  await page.moves.move({ operationId: newId(), eventId, plan, choices })
}

/** Sells a ticket and a gift card, makes a cash drop and closes the shift. Leaves the next shift open. */
async function sellInShifts(page: TerminalClient): Promise<void> {
  const step = () => ({ operationId: newId() })
  await page.drawers.open({ ...step(), drawer: 1, floatMinor: 100_00 })
  const { shift } = (await sellSeats(page, 9)).order
  if (!shift) throw new Error('The sale has no shift.')
  const goods = [{ kind: 'gift', code: 'AUNT-1234', priceMinor: 25_00 } as const]
  await page.selling.sellGoods({ orderId: newId(), goods, currency: 'EUR', payments: cash(25_00) })
  await page.drawers.move({
    ...step(),
    shift,
    kind: 'drop',
    amountMinor: 50_00,
    currency: 'EUR',
    reason: 'Interval',
  })
  await page.drawers.count({ ...step(), shift, counted: { cash: { EUR: 115_00 } } })
  await page.drawers.close({ ...step(), shift })
  await page.drawers.open({ ...step(), drawer: 2, floatMinor: 50_00 })
}

/** Makes every kind of counter sale, using the small venue's first ten seats. @param page a page with an admin signed in */
export async function sellAtCounter(page: TerminalClient): Promise<void> {
  await sellInEveryWay(page)
  await sellInOwnHall(page)
  await sellInShifts(page)
}
