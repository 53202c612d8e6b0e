import { create } from 'zustand'

const storageName = 'ticketcd.demonstration-bar'

/** Whether this window has the demonstration's bar hidden, to show the screens as a real house has them. */
export const useIsBarHidden = create(() => sessionStorage.getItem(storageName) === 'hidden')

export function hideBar(isHidden: boolean): void {
  sessionStorage.setItem(storageName, isHidden ? 'hidden' : 'shown')
  useIsBarHidden.setState(isHidden, true)
}
