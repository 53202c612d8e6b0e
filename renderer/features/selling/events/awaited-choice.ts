/** Set if Enter was pressed in the event search before the results arrived, so the event is not known yet. */
let waiting: { choice: Promise<boolean>; settle: (isMade: boolean) => void } | undefined

export function awaitChoice(): void {
  if (waiting) return
  let settle = (_: boolean) => {}
  const choice = new Promise<boolean>(resolve => {
    settle = resolve
  })
  waiting = { choice, settle }
}

/** @param isMade whether an event was opened; false if none was found, or the user kept typing or clicked elsewhere */
export function choiceEnds(isMade: boolean): void {
  waiting?.settle(isMade)
  waiting = undefined
}

/** Resolves to whether the search opened an event. Keys pressed in the meantime are meant for that event. */
export const awaitedChoice = (): Promise<boolean> | undefined => waiting?.choice
