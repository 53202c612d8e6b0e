import { newId } from '#shared/base/ids'
import type { NewCustomer } from '#shared/customers/contract'
import { cash, newSale, seats, standing, type TestTerminal } from './terminal'
import { smallVenue } from './venue'

/** Creates a customer at a till. @returns the username */
export async function newCustomerAt(till: TestTerminal, customer: Omit<NewCustomer, 'username'>) {
  return (await till.customers.create(till.seller, { username: newId(), ...customer })).username
}

/** Sells any `count` places on the small venue's floor for cash. */
export function sellStanding({ selling, seller }: TestTerminal, count: number) {
  const expectedMinor = count * smallVenue.floor.adultMinor
  const sale = { orderId: newId(), wanted: standing(count), payments: cash(expectedMinor) }
  return selling.sellAtOnce(seller, { ...sale, expectedMinor })
}

/** Holds seats in the small venue. @returns the sale's ids and total */
export async function holdSeats({ selling, seller }: TestTerminal, ...slots: number[]) {
  const sale = newSale()
  await selling.hold(seller, { ...sale, wanted: seats(...slots) })
  return { ...sale, amountMinor: slots.length * smallVenue.hall.adultMinor }
}

/** Sells seats in the small venue for cash. @returns the ids for a step on that order */
export async function sellSeats(till: TestTerminal, ...slots: number[]) {
  const { amountMinor, ...sale } = await holdSeats(till, ...slots)
  await till.selling.commit(till.seller, { ...sale, payments: cash(amountMinor) })
  return { orderId: sale.orderId, operationId: newId() }
}

/** The three ways to get a seat in the small venue. */
export function buyingAt({ selling, seller }: TestTerminal) {
  const payments = cash(smallVenue.hall.adultMinor)
  const soon = new Date(Date.now() + 86_400_000).toISOString()
  const held = async (slot: number) => {
    const sale = newSale()
    await selling.hold(seller, { ...sale, wanted: seats(slot) })
    return sale
  }
  return {
    sell: async (slot: number, buyer: string) =>
      (await selling.commit(seller, { ...(await held(slot)), buyer, payments })).order,
    reserve: async (slot: number, who: { buyer?: string; customerName?: string; customerPhone?: string }) =>
      (await selling.reserve(seller, { ...(await held(slot)), ...who, until: soon })).order,
    async invoice(slot: number, buyer: string, name: string) {
      const to = { name, street: 'Quayside 7', postalCode: '1010', city: 'Town', country: 'AT' }
      return (await selling.invoice(seller, { ...(await held(slot)), buyer, to, dueAt: soon })).order
    },
    pay: ({ orderId }: { orderId: string }) =>
      selling.collect(seller, { orderId, operationId: newId(), payments }),
  }
}
