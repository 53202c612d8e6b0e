import { create } from 'zustand'

/** Set while the event search has been asked to open its result, so the event is not known yet. */
export const useAwaitedChoice = create<{
  waiting?: { choice: Promise<boolean>; settle: (isMade: boolean) => void } | undefined
}>(() => ({}))

/** Asks the search to open its result as soon as it has one. */
export function awaitChoice(): void {
  if (awaitedChoice()) return
  let settle = (_: boolean) => {}
  const choice = new Promise<boolean>(resolve => {
    settle = resolve
  })
  useAwaitedChoice.setState({ waiting: { choice, settle } })
}

/** @param isMade whether an event was opened; false if none was found, or the user kept typing or clicked elsewhere */
export function choiceEnds(isMade: boolean): void {
  useAwaitedChoice.getState().waiting?.settle(isMade)
  useAwaitedChoice.setState({ waiting: undefined })
}

/** Resolves to whether the search opened an event. Keys pressed in the meantime are meant for that event. */
export const awaitedChoice = (): Promise<boolean> | undefined => useAwaitedChoice.getState().waiting?.choice
