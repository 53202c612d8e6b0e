import { setTimeout as pause } from 'node:timers/promises'
import { openDoor } from '../../../services/door'
import { followCluster } from '../../../services/door/follow'
import { createLink } from '../../../services/door/link'
import type { TestTerminal } from '../../testing/terminal'

export type ChaosDoor = Awaited<ReturnType<typeof openChaosDoor>>

/**
 * A terminal's door, whose scans survive if the terminal is killed. The events are a week away, so the ushers fill the
 * door list themselves.
 */
export async function openChaosDoor(terminal: TestTerminal) {
  const door = await openDoor({ ...terminal, clock: terminal.clock.computer })
  const link = createLink(terminal, door)
  followCluster({ ...terminal, door })
  door.connect(link)
  link.handingIn.begin()
  return {
    ...door,
    /** Runs the upload itself, because the timers of the model test's clock never fire. */
    async handedIn(): Promise<void> {
      while (door.own.that('waiting').length > 0) await Promise.all([link.handingIn.look(), pause(50)])
    },
  }
}
