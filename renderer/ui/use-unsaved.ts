import { create } from 'zustand'

/**
 * Makes a hook for what was typed into one kind of form and not saved. It is there again after a visit to another screen.
 * The hook takes the id of what the form edits.
 */
export function unsavedDrafts<Draft>() {
  const useDrafts = create<ReadonlyMap<string, Draft | undefined>>(() => new Map())
  return function useUnsaved(id: string) {
    const change = (next: (before: Draft | undefined) => Draft | undefined) =>
      useDrafts.setState(all => new Map(all).set(id, next(all.get(id))), true)
    return [useDrafts(all => all.get(id)), change] as const
  }
}
