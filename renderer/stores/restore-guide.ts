import { create } from 'zustand'

/** How far the guided restore is: with `name` a backup is chosen, and with `restoreId` its restore has begun. */
export interface Guide {
  folder?: string | undefined
  name?: string
  restoreId?: string
}

// For this tab, so that a reload does not lose a restore that is running.
const storageName = 'ticketcd.restore'

/** `null` while the guide is closed. */
export const useRestoreGuide = create<{ guide: Guide | null }>(() => ({
  guide: JSON.parse(sessionStorage.getItem(storageName) ?? 'null'),
}))

export function setRestoreGuide(guide: Guide | null): void {
  sessionStorage.setItem(storageName, JSON.stringify(guide))
  useRestoreGuide.setState({ guide })
}
