import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { patient, soldOutNight, stepOn } from '../../tools/testing/sold-out-night'
import { cash, newSale, standing, type TestTerminal } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { readOrder } from '../orders'
import { waitingListAt } from '../selling'
import { noteBought } from './bought'

let till: TestTerminal
const { enter, refund, rows, served } = soldOutNight(started => {
  till = started
})

it('ends the wait of a customer who has bought enough places elsewhere', async () => {
  await refund('floor', [0])
  const [ada, ben] = [
    await enter('Ada', { ticketType: smallVenue.hall.ticketType }),
    await enter('Ben', { count: 2 }),
  ]
  const sale = newSale()
  await till.selling.hold(till.seller, { ...sale, wanted: standing(1) })
  const { order } = await till.selling.commit(till.seller, {
    ...sale,
    buyer: ada,
    payments: cash(smallVenue.floor.adultMinor),
  })
  await noteBought(till, { order: { ...order, buyer: ben } })
  await expect
    .poll(async () => (await rows()).map(({ standing: status }) => status))
    .toEqual(['bought', 'waiting'])
  await till.selling.void(till.seller, { orderId: order.orderId, operationId: newId() })
  await expect.poll(async () => (await rows())[0]).toMatchObject({ name: 'Ada', standing: 'waiting' })
})

it('offers the place to the next in line when an offer was paid and then voided', async () => {
  await enter('Ada')
  await enter('Ben')
  await refund('floor', [0])
  await served()
  const orderId = waitingListAt(till.replica.state, smallVenue.eventId)[0]?.orderId ?? ''
  const payments = cash(smallVenue.floor.adultMinor)
  await till.selling.collect(till.seller, { orderId, operationId: newId(), payments })
  expect(await served()).toEqual(['Ada bought', 'Ben waiting'])
  await till.selling.void(till.seller, { orderId, operationId: newId() })
  await till.caughtUp()
  const order = await readOrder(till.connection, orderId)
  // The till's own call runs in the background, and may have finished first.
  await noteBought(till, { order }).catch(() => {})
  expect(await served()).toEqual(['Ada lapsed', 'Ben to-call'])
})

it('ends an open or missed offer when its customer buys other places, but not an accepted one', async () => {
  await refund('floor', [0, 1, 2])
  const ticketType = smallVenue.hall.ticketType
  const [ada, ben, cy] = [
    await enter('Ada', { ticketType }),
    await enter('Ben', { ticketType }),
    await enter('Cy', { ticketType }),
  ]
  await enter('Di', { ticketType })
  await enter('Ed', { ticketType })
  await refund('hall', [0, 5, 10])
  await served()
  await till.waiting.passOn(till.seller, stepOn(ben))
  await till.waiting.noteCall(till.seller, { ...stepOn(cy), outcome: 'coming' })
  for (const buyer of [cy, ben, ada]) {
    const sale = newSale()
    await till.selling.hold(till.seller, { ...sale, wanted: standing(1) })
    await till.selling.commit(till.seller, { ...sale, buyer, payments: cash(smallVenue.floor.adultMinor) })
  }
  await expect
    .poll(() => served(), patient)
    .toEqual(['Ada bought', 'Ben bought', 'Cy coming', 'Di to-call', 'Ed to-call'])
})

it('matches a telephone sale’s customer by both name and number', async () => {
  await refund('floor', [0])
  for (const name of ['Ada Penn', 'Ben Penn']) await enter(name, { ticketType: smallVenue.hall.ticketType })
  const sale = newSale()
  await till.selling.hold(till.seller, { ...sale, wanted: standing(1) })
  const collector = { customerName: 'Penn, Ben', customerPhone: '+353 20 9120000' }
  await till.selling.commit(till.seller, { ...sale, collector, payments: cash(smallVenue.floor.adultMinor) })
  await expect
    .poll(async () => (await rows()).map(({ standing: status }) => status))
    .toEqual(['waiting', 'bought'])
})
