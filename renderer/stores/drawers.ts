import { create } from 'zustand'
import type { DrawersState } from '#shared/drawers/contract'
import { terminal } from '../transport'
import { followStates } from './follow-states'

/** The venue's cash drawers; undefined until the terminal has sent them. */
export const useDrawers = create<DrawersState | undefined>(() => undefined)

export function followDrawers(): () => void {
  const stop = followStates(
    signal => terminal.drawers.state(undefined, { signal }),
    now => useDrawers.setState(now, true),
  )
  return () => {
    stop()
    useDrawers.setState(undefined, true)
    askAtCounter(undefined)
  }
}

/** A cash drawer prompt at the counter. `go` resends the sale or step that is waiting for a shift. */
export type DrawerQuestion = { is: 'shift'; go?(): void; isStep?: true } | { is: 'no-sale' } | { is: 'paper' }

export const useDrawerQuestion = create<{ question: DrawerQuestion | undefined }>(() => ({
  question: undefined,
}))

export const askAtCounter = (question: DrawerQuestion | undefined): void =>
  useDrawerQuestion.setState({ question })

/** If this till joined after a restore, asks for the last numbers that it printed. @returns whether they must be entered first */
export function asksPaperFirst(): boolean {
  const isDue = useDrawers.getState()?.asksOwnPaperOf !== undefined
  if (isDue) askAtCounter({ is: 'paper' })
  return isDue
}

/** Asks the user to start the shift that a step needs. @returns whether a tray was inserted, so that the step can be retried */
export function askForShift(): Promise<boolean> {
  return new Promise(resolve => {
    askAtCounter({ is: 'shift', isStep: true, go: () => resolve(true) })
    const stop = useDrawerQuestion.subscribe(() => {
      stop()
      resolve(false)
    })
  })
}

/** An action requested from the command palette. It starts when the user's cash drawer page opens. */
export const useDrawerRequest = create<{
  act?: 'open' | 'count' | 'spot' | 'cashIn' | 'cashOut' | 'interim' | undefined
}>(() => ({}))
