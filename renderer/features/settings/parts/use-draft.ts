import { unsavedDrafts } from '../../../ui/use-unsaved'

interface DraftEdit<T> {
  seen: T
  wanted: T
}
const isChanged = ({ seen, wanted }: DraftEdit<unknown>) => JSON.stringify(seen) !== JSON.stringify(wanted)
const useUnsaved = unsavedDrafts(isChanged)

/**
 * A card's draft, which follows `now` until the user starts typing. From then on it keeps the typed values, and `seen`
 * holds the values from before the edit. Only plain values are supported. The draft is stored under the card's name, so
 * it is kept when the user switches screens.
 */
export function useDraft<T>(card: string, now: T) {
  const [kept, change] = useUnsaved(card)
  // Ignore a reverted edit, so that the draft tracks `now` again.
  const pending = (edit: DraftEdit<unknown> | undefined) =>
    edit && isChanged(edit) ? (edit as DraftEdit<T>) : undefined
  const edited = pending(kept)
  return {
    draft: edited?.wanted ?? now,
    /** The values at the time editing began. */
    seen: edited?.seen ?? now,
    isDirty: edited !== undefined,
    set: (part: Partial<T>) =>
      change(before => ({
        seen: pending(before)?.seen ?? now,
        wanted: { ...(pending(before)?.wanted ?? now), ...part },
      })),
    forget: () => change(() => undefined),
  }
}
