import { useEffect, useRef } from 'react'
import type { BackupToTest } from '#shared/training/contract'
import { terminal } from '../../transport'
import { reloadIntoTest } from '../../transport/training-memory'
import { useAction } from '../../ui/use-action'

const storageName = 'ticketcd.tested-backup'

/** The name of the backup that this window tested last. */
export const lastTested = (): string | null => sessionStorage.getItem(storageName)

/** Opens a backup as a test copy in this window, unless the user has moved on while it was being prepared. */
export function useBackupTest() {
  const isShown = useRef(true)
  useEffect(() => {
    isShown.current = true
    return () => {
      isShown.current = false
    }
  }, [])
  return useAction(async (backup: BackupToTest) => {
    sessionStorage.setItem(storageName, backup.name)
    const opened = await terminal.training.testBackup(backup)
    if (isShown.current) reloadIntoTest(opened)
  })
}
