import { navigate } from 'wouter/use-hash-location'
import { useInventory } from '../../../stores/inventory'
import { tonightPath, withForm } from '../../../ui/paths'

/** Leads from the counter to the form that puts somebody on its event's waiting list. */
export function openWaitingList(): void {
  const shown = useInventory.getState()
  if (shown.status === 'shown')
    navigate(tonightPath(shown.inventory.event.eventId, 'waiting'), withForm('wish'))
}
