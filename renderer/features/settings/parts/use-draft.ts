import { useState } from 'react'

/**
 * A card's draft. It follows `now` until the user types, and then keeps both the typed values and the values `seen` at
 * that moment. Plain values only.
 */
export function useDraft<T>(now: T) {
  const [edited, setEdited] = useState<{ seen: T; wanted: T }>()
  return {
    draft: edited?.wanted ?? now,
    /** As it was when the typing began. */
    seen: edited?.seen ?? now,
    isDirty: edited !== undefined && JSON.stringify(edited.seen) !== JSON.stringify(edited.wanted),
    set: (part: Partial<T>) =>
      setEdited(before => ({ seen: before?.seen ?? now, wanted: { ...(before?.wanted ?? now), ...part } })),
    forget: () => setEdited(undefined),
  }
}
