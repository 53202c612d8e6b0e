import { useUser } from '../../stores/session'
import { useTerminal } from '../../stores/terminal'
import { trainingId } from '../../transport/training-memory'
import { loadedLater, Nothing } from '../../ui/loaded-later'
import { useIsBarHidden } from './bar-memory'

const Bar = loadedLater('DemoBar', () => import('./demo-bar'), Nothing)

/** Reserves space for the demo bar while it loads, to avoid a layout shift. A real venue has no bar. */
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
