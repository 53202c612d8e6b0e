import { encryptedSuffix } from '#shared/backups/stick'
import type { Guide } from '../../../stores/restore-guide'
import { ChooseStep } from './choose-step'
import { KeyStep } from './key-step'
import { PreviewStep } from './preview-step'
import { ProgressStep } from './progress-step'

/** The guide fills the window, because the session may end and the till may restart during a restore. */
export function RestoreGuide({ folder, name, restoreId }: Guide) {
  if (restoreId !== undefined) return <ProgressStep folder={folder} restoreId={restoreId} />
  if (folder !== undefined && name?.endsWith(encryptedSuffix)) return <KeyStep folder={folder} name={name} />
  if (folder !== undefined && name !== undefined) return <PreviewStep folder={folder} name={name} />
  return <ChooseStep folder={folder} />
}
