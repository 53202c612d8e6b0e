import { expect } from 'vitest'
import type { ApiOrder } from '#shared/api/http/order'
import { newId } from '#shared/base/ids'
import type { ApiTill } from './api-tills'
import { makeKey, newEvent, programAt } from './api-venue'
import { inDays } from './performances'

/** The card payment for `count` shop tickets. */
export const paid = (count: number) => ({ payments: [{ method: 'card', amountMinor: count * 9_00 }] })

/** Creates an API key for selling, and a standing event that no other test uses. */
export async function openShop({ admin, api }: ApiTill, capacity = 30) {
  const { areas, ticketTypes, ...event } = newEvent('A Talk')
  // The event starts well before the longest possible reservation would expire.
  const start = inDays(20)
  const made = await programAt(api, await makeKey(admin, 'make-events', newId()))('POST /events', {
    ...event,
    details: { ...event.details, start },
    areas: areas.map(area => ({ ...area, capacity })),
    ticketTypes: ticketTypes.map(type => ({ ...type, perOrder: 100 })),
  })
  const eventId: string = made.body.eventId
  const key = await makeKey(admin, 'sell', newId())
  const call = programAt(api, key)
  const tickets = (count: number) => ({
    tickets: [{ eventId, ticketType: 'entry', priceType: 'adult', count }],
  })
  return {
    key,
    eventId,
    start,
    call,
    tickets,
    async order(count: number, more: object = {}): Promise<ApiOrder> {
      const { status, text, body } = await call('POST /orders', { ...tickets(count), ...more })
      expect(status, text).toBe(200)
      return body
    },
    /** Resolves when the cancellation has been applied to every order. */
    async cancelEvent() {
      await admin.events.cancel({ eventId })
      await expect
        .poll(async () => (await admin.cancelling.concerned({ eventId })).event.cancellation?.done)
        .toBe(true)
    },
  }
}
