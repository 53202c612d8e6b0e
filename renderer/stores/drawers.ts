import { create } from 'zustand'
import type { DrawersState } from '#shared/drawers/contract'
import { terminal } from '../transport'
import { followStates } from './follow-states'

/** The venue's drawers; undefined until the terminal has told them. */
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

/** A form of the drawer at the counter. `go` sends the sale or the step again that waits for the shift. */
export type DrawerQuestion = { is: 'shift'; go?(): void; isStep?: true } | { is: 'no-sale' } | { is: 'paper' }

export const useDrawerQuestion = create<{ question: DrawerQuestion | undefined }>(() => ({
  question: undefined,
}))

export const askAtCounter = (question: DrawerQuestion | undefined): void =>
  useDrawerQuestion.setState({ question })

/** At a till that joined after a restore, asks for the last numbers on paper. @returns whether they must come first */
export function asksPaperFirst(): boolean {
  const isDue = useDrawers.getState()?.asksOwnPaperOf !== undefined
  if (isDue) askAtCounter({ is: 'paper' })
  return isDue
}

/** Asks for the shift that a step on an order lacks. @returns whether a tray went in, so that the step can be sent again */
export function askForShift(): Promise<boolean> {
  return new Promise(resolve => {
    askAtCounter({ is: 'shift', isStep: true, go: () => resolve(true) })
    const stop = useDrawerQuestion.subscribe(() => {
      stop()
      resolve(false)
    })
  })
}

/** An act that the palette has asked for. The page of the user's drawer begins it when it opens. */
export const useDrawerRequest = create<{
  act?: 'open' | 'count' | 'spot' | 'cashIn' | 'cashOut' | 'interim' | undefined
}>(() => ({}))
