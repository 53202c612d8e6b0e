import { useState } from 'react'
import { useMissing } from '../../stores/missing'
import { setRestoreGuide } from '../../stores/restore-guide'
import { useBackups } from '../../stores/shown-states'
import { Button } from '../../ui/button'
import { Page } from '../../ui/page'
import { restoreText, backupsText as text } from '../../ui/text/later'
import { AwaitedTills, TillsToReenter } from './awaited-tills'
import { BackupList } from './backup-list'
import { ByHandCard } from './by-hand-card'
import { FolderCard } from './folder-card'
import { LastBackup } from './last-backup'
import { StickCard } from './stick-card'
import { ToDecide } from './to-decide/to-decide'

/** Shows whether the venue could recover from a disaster, and offers to restore a backup. */
export function BackupsPage() {
  const now = useBackups()
  const [chosenName, setChosenName] = useState<string>()
  const chosen = now?.backups.find(({ name }) => name === chosenName)
  const { tills, toReenter } = useMissing()
  /** A till that is not allowed to take backups needs no folder, but a folder that is already set can still be removed. */
  const isFolderShown = !now?.isForbidden || now.nextAt !== undefined
  const close = () => setChosenName(undefined)
  const isGuided = now?.runBy === 'this-till' || now?.runBy === 'computers'
  const choose = (name: string) =>
    isGuided ? setRestoreGuide({ folder: now.folder, name }) : setChosenName(name)
  return (
    <Page
      title={text.title}
      intro={text.intro}
      actions={isGuided && <Button onClick={() => setRestoreGuide({})}>{restoreText.open}</Button>}
    >
      {now && (
        <div className="grid min-h-0 grow auto-rows-max grid-cols-[minmax(0,1fr)_--spacing(84)] items-start gap-3 overflow-y-auto">
          <div className="col-span-2 grid gap-3 empty:hidden">
            {/* A pending till may still supply the sales of a till that was written off. */}
            {tills.length > 0 ? (
              <AwaitedTills tills={tills} runBy={now.runBy} />
            ) : (
              toReenter && <TillsToReenter tills={toReenter} />
            )}
            <ToDecide {...now} />
          </div>
          <div className="flex flex-col gap-3">
            <LastBackup now={now} />
            {(isFolderShown || now.backups.length > 0) && (
              <BackupList
                {...now}
                onRestore={now.runBy === 'inviting-till' ? undefined : ({ name }) => choose(name)}
              />
            )}
          </div>
          {chosen && !now.task ? (
            <ByHandCard key={chosen.name} backup={chosen} onClose={close} />
          ) : (
            isFolderShown && (
              <div className="grid gap-3">
                {!now.isForbidden && <StickCard stick={now.stick} />}
                <FolderCard now={now} />
              </div>
            )
          )}
        </div>
      )}
    </Page>
  )
}
