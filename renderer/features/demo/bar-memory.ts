import { create } from 'zustand'

const storageName = 'ticketcd.demonstration-bar'
const useChanges = create(() => 0)

/** Whether the demo bar is hidden in this window, so that the screens look as they would in a real venue. */
export const useIsBarHidden = (): boolean =>
  useChanges(() => sessionStorage.getItem(storageName) === 'hidden')

export function hideBar(isHidden: boolean): void {
  sessionStorage.setItem(storageName, isHidden ? 'hidden' : 'shown')
  useChanges.setState(changes => changes + 1, true)
}
