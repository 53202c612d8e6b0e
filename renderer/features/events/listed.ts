import { create } from 'zustand'
import type { Which } from './use-event-list'

/** Which events the list shows, and its search. The way back from an event or a production leads to the same list. */
export const useListed = create<{ which: Which; wanted: string }>(() => ({ which: 'coming', wanted: '' }))

/** A new event is a coming one, so its form ends the search as any other page does. */
const keepsList = /^#\/manage\/(events(?!\/(new|copy|dates)\b)|productions)/

window.addEventListener('hashchange', () => {
  if (!keepsList.test(location.hash)) useListed.setState(useListed.getInitialState())
})
