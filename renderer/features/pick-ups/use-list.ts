import { useStates } from '../../stores/use-states'
import { terminal } from '../../transport'

const open = (eventId: string, signal: AbortSignal) => terminal.pickUps.list({ eventId }, { signal })

export const usePickUps = (eventId: string) => useStates(open, eventId)
