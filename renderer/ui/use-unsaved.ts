import { create } from 'zustand'
import { draftScreens } from './unsaved'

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
      if (draft === undefined || !isChanged(draft)) draftScreens.delete(`${kind} ${id}`)
      else draftScreens.set(`${kind} ${id}`, draftScreens.get(`${kind} ${id}`) ?? location.hash)
    }
    return [useDrafts(all => all.get(id)), change] as const
  }
}
