import { create } from 'zustand'

/** The progress of the guided restore. `name` is set once a backup is chosen, and `restoreId` once the restore has started. */
export interface Guide {
  folder?: string | undefined
  name?: string
  restoreId?: string
}

// Kept in session storage, so that a reload does not lose track of a running restore.
const storageName = 'ticketcd.restore'

/** `null` while the guide is closed. */
export const useRestoreGuide = create<{ guide: Guide | null }>(() => ({
  guide: JSON.parse(sessionStorage.getItem(storageName) ?? 'null'),
}))

export function setRestoreGuide(guide: Guide | null): void {
  sessionStorage.setItem(storageName, JSON.stringify(guide))
  useRestoreGuide.setState({ guide })
}
