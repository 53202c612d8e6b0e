import { create } from 'zustand'
import { draftScreens } from './unsaved'

let kinds = 0

/**
 * Creates a hook for the unsaved drafts of one kind of form. The hook takes the id of the item being edited. A draft
 * survives navigating to another screen, and the window asks for confirmation before closing.
 * @param isChanged returns whether a draft differs from the saved version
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
