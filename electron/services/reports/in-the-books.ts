import { Refusal } from '#shared/contract/refusals'
import type { Warehouse } from '../../data/warehouse'
import type { Uses } from '../../terminal/uses'
import { copyIsCurrent } from './copy-reached'

/**
 * The accounts read an event's name, type and promoter from the event, so it cannot be deleted even if all its tickets
 * were returned. Returned tickets have no claims, so they only appear in the reporting copy.
 * @throws Refusal `EVENT_STAYS`, `REPORTS_NOT_READY`
 */
export async function requireNotInBooks(
  options: Uses<'connection' | 'replica'> & { warehouse: Warehouse },
  eventId: string,
): Promise<void> {
  const { replica, warehouse } = options
  const event = replica.state.inventories.get(eventId)?.event?.value
  if (!event || event.status === 'draft' || event.cancellation || event.postponement) return
  // An open copy is at most half a second behind.
  if (warehouse.state().phase !== 'live') await copyIsCurrent(options)
  const filter = { from: '1970-01-01', until: '2999-12-31', eventId, currency: event.currency }
  const [page] = await warehouse.read([{ names: ['with-comps'], filter }])
  if (page?.reports[0]?.rows.length) throw new Refusal('EVENT_STAYS', { name: event.name, hadSales: true })
}
