import { create } from 'zustand'
import type { Which } from './use-event-list'

/** The list's filter and search text, preserved when returning from an event or production. */
export const useListed = create<{ which: Which; wanted: string }>(() => ({ which: 'coming', wanted: '' }))

/** The new event form resets the list like any other page, because the new event will be under upcoming events. */
const keepsList = /^#\/manage\/(events(?!\/(new|copy|dates)\b)|productions)/

window.addEventListener('hashchange', () => {
  if (!keepsList.test(location.hash)) useListed.setState(useListed.getInitialState())
})
