import { createContext, useEffect, useState } from 'react'
import type { SellingSettings, VenueSettings } from '#shared/settings/contract'
import { useTerminal } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { useAction } from '../../../ui/use-action'

interface LoadedSettings {
  venue: VenueSettings | undefined
  selling: SellingSettings
}

export interface SellingCardProps {
  now: SellingSettings
  /** The venue's currency. */
  currency: string
  onSaved(selling: SellingSettings): void
}

/** A page reads the settings once for all its cards. */
export const ReadSettings = createContext<ReturnType<typeof useSettings> | undefined>(undefined)

/** The venue's settings, reloaded whenever any till changes them. */
export function useSettings() {
  const [settings, setSettings] = useState<LoadedSettings>()
  const changedAt = useTerminal(state => state.status?.welcomeRevision)
  const { state, run } = useAction(async () => {
    const { venue, selling } = await terminal.settings.read()
    setSettings({ venue, selling })
  })
  // The settings can also be changed at another till. Reload them, so that unedited cards show the current values.
  // biome-ignore lint/correctness/useExhaustiveDependencies: the revision says when to ask again
  useEffect(() => void run(), [run, changedAt])
  const keep = (saved: Partial<LoadedSettings>) => setSettings(before => before && { ...before, ...saved })
  return { settings, keep, state, run }
}
