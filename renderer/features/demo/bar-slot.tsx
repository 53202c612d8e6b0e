import { useUser } from '../../stores/session'
import { useTerminal } from '../../stores/terminal'
import { trainingId } from '../../transport/training-memory'
import { loadedLater, Nothing } from '../../ui/loaded-later'
import { useIsBarHidden } from './bar-memory'

const Bar = loadedLater('DemoBar', () => import('./demo-bar'), Nothing)

/** Keeps the room for the demo's bar while that loads, so that no screen moves. A real venue has none. */
export function BarSlot() {
  const user = useUser()
  const users = useTerminal(state => state.welcome?.demoUsers)
  if (useIsBarHidden() || trainingId || !user || !users?.length) return null
  return (
    <div className="h-7 shrink-0 border-accent-line border-b bg-accent-soft print:hidden">
      <Bar user={user} users={users} />
    </div>
  )
}
