import { navigate } from 'wouter/use-hash-location'
import { useInventory } from '../../../stores/inventory'
import { tonightPath, withForm } from '../../../ui/paths'

/** Opens the form that adds a customer to the waiting list for the counter's current event. */
export function openWaitingList(): void {
  const shown = useInventory.getState()
  if (shown.status === 'shown')
    navigate(tonightPath(shown.inventory.event.eventId, 'waiting'), withForm('wish'))
}
