import { create } from 'zustand'

const storageName = 'ticketcd.demonstration-bar'
const useChanges = create(() => 0)

/** Whether this window has the demo's bar hidden, to show the screens as a real venue has them. */
export const useIsBarHidden = (): boolean =>
  useChanges(() => sessionStorage.getItem(storageName) === 'hidden')

export function hideBar(isHidden: boolean): void {
  sessionStorage.setItem(storageName, isHidden ? 'hidden' : 'shown')
  useChanges.setState(changes => changes + 1, true)
}
