import { useEffect, useState } from 'react'
import type { HouseSettings, SellingSettings } from '#shared/settings/contract'
import { useTerminal } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { useAction } from '../../../ui/use-action'

/** The house's settings, read again whenever a till changes them. */
export function useSettings() {
  const [settings, setSettings] = useState<{ house: HouseSettings | undefined; selling: SellingSettings }>()
  const changedAt = useTerminal(state => state.status?.welcomeRevision)
  const { state, run } = useAction(async () => {
    const { house, selling } = await terminal.settings.read()
    setSettings({ house, selling })
  })
  // Settings may be changed at another till. Reload them, so that unedited cards show the current values.
  // biome-ignore lint/correctness/useExhaustiveDependencies: the revision says when to ask again
  useEffect(() => void run(), [run, changedAt])
  return { settings, setSettings, state, run }
}
