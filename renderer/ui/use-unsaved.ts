import { create } from 'zustand'

/** For each form with unsaved changes, the address of its screen. */
const screens = new Map<string, string>()
let kinds = 0

/**
 * Makes a hook for what was typed into one kind of form and not saved. It is there again after a visit to another screen,
 * and the window asks before it closes. The hook takes the id of what the form edits.
 * `isChanged` tells a draft that differs from what is saved.
 */
export function unsavedDrafts<Draft>(isChanged: (draft: Draft) => boolean = () => true) {
  const kind = kinds++
  const useDrafts = create<ReadonlyMap<string, Draft | undefined>>(() => new Map())
  return function useUnsaved(id: string) {
    const change = (next: (before: Draft | undefined) => Draft | undefined) => {
      const draft = next(useDrafts.getState().get(id))
      useDrafts.setState(all => new Map(all).set(id, draft), true)
      if (draft === undefined || !isChanged(draft)) screens.delete(`${kind} ${id}`)
      else screens.set(`${kind} ${id}`, screens.get(`${kind} ${id}`) ?? location.hash)
    }
    return [useDrafts(all => all.get(id)), change] as const
  }
}

// The page reloads itself for another language or a training. It has decided by then, so it cannot take no for an answer.
let isReloading = false
globalThis.navigation?.addEventListener('navigate', event => {
  isReloading = event.navigationType === 'reload'
})

globalThis.addEventListener?.('beforeunload', event => {
  const unsaved = [...screens.values()]
  const [first] = unsaved
  if (first === undefined || isReloading) return
  event.preventDefault()
  // The form comes into view. A page cannot navigate during this event.
  if (!unsaved.includes(location.hash)) setTimeout(() => location.assign(first))
})
