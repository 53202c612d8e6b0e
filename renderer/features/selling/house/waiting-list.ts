import { navigate } from 'wouter/use-hash-location'
import { useHouse } from '../../../stores/house'
import { tonightPath, withForm } from '../../../ui/paths'

/** Leads from the counter to the form that puts somebody on its event's waiting list. */
export function openWaitingList(): void {
  const shown = useHouse.getState()
  if (shown.status === 'shown') navigate(tonightPath(shown.house.event.eventId, 'waiting'), withForm('wish'))
}
