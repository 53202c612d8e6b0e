import { unsavedDrafts } from '../../../ui/use-unsaved'

interface DraftEdit<T> {
  seen: T
  wanted: T
}
const isChanged = ({ seen, wanted }: DraftEdit<unknown>) => JSON.stringify(seen) !== JSON.stringify(wanted)
const useUnsaved = unsavedDrafts(isChanged)

/**
 * A card's draft. It follows `now` until the user types, and then keeps both the typed values and the values `seen` at
 * that moment. Plain values only. It waits under the card's name while another screen is open.
 */
export function useDraft<T>(card: string, now: T) {
  const [kept, change] = useUnsaved(card)
  // A change that was taken back holds nothing fast.
  const pending = (edit: DraftEdit<unknown> | undefined) =>
    edit && isChanged(edit) ? (edit as DraftEdit<T>) : undefined
  const edited = pending(kept)
  return {
    draft: edited?.wanted ?? now,
    /** As it was when the typing began. */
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
