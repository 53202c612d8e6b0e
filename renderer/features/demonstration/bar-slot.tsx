import { lazy, Suspense } from 'react'
import { useUser } from '../../stores/session'
import { useTerminal } from '../../stores/terminal'
import { trainingId } from '../../transport/training-memory'
import { useIsBarHidden } from './bar-memory'

const Bar = lazy(async () => ({ default: (await import('./demonstration-bar')).DemonstrationBar }))

/** Keeps the room for the demonstration's bar while that loads, so that no screen moves. A real house has none. */
export function BarSlot() {
  const user = useUser()
  const users = useTerminal(state => state.welcome?.demoUsers)
  if (useIsBarHidden() || trainingId || !user || !users?.length) return null
  return (
    <div className="h-7 shrink-0 border-accent-line border-b bg-accent-soft print:hidden">
      <Suspense>
        <Bar user={user} users={users} />
      </Suspense>
    </div>
  )
}
