import { useState } from 'react'
import { useMissing } from '../../stores/missing'
import { useBackups } from '../../stores/shown-states'
import { Page } from '../../ui/page'
import { backupsText as text } from '../../ui/text/later'
import { useNow } from '../../ui/use-now'
import { AwaitedTills } from './awaited-tills'
import { BackupList } from './backup-list'
import { ByHandCard } from './by-hand-card'
import { FolderCard } from './folder-card'
import { LastBackup } from './last-backup'
import { LostSales } from './lost-sales'
import { RestoreCard } from './restore-card'
import { isStillTold } from './still-told'

/** Shows whether the house could recover from a disaster, and offers the restore. */
export function BackupsPage() {
  const now = useBackups()
  const [chosenName, setChosenName] = useState<string>()
  const chosen = now?.backups.find(({ name }) => name === chosenName)
  const time = useNow(60_000)
  const lost = (now?.lostSales ?? []).filter(({ settled }) => !settled || isStillTold(settled.at, time))
  const { sales, tills } = useMissing()
  /** Missing sales come first if there are any when the page opens, and stay in place once they are settled. */
  const [isForMissing] = useState(sales.length + tills.length > 0)
  const missing = (
    <>
      {tills.length > 0 && <AwaitedTills tills={tills} />}
      {lost.length > 0 && <LostSales sales={lost} />}
    </>
  )
  /** A till that may not take backups needs no folder, but one that was named can be taken away. */
  const isFolderShown = !now?.isForbidden || now.nextAt !== undefined
  const close = () => setChosenName(undefined)
  return (
    <Page title={text.title} intro={text.intro}>
      {now && (
        <div className="grid min-h-0 grow grid-cols-[minmax(0,1fr)_--spacing(84)] items-start gap-3">
          <div className="flex max-h-full min-h-0 flex-col gap-3 overflow-y-auto">
            {isForMissing && missing}
            <LastBackup now={now} />
            {!isForMissing && missing}
            {(isFolderShown || now.backups.length > 0) && (
              <BackupList
                {...now}
                onRestore={now.runBy === 'inviting-till' ? undefined : ({ name }) => setChosenName(name)}
              />
            )}
          </div>
          {chosen && !now.task ? (
            now.runBy === 'this-till' ? (
              <RestoreCard key={chosen.name} backup={chosen} onClose={close} />
            ) : (
              <ByHandCard key={chosen.name} backup={chosen} onClose={close} />
            )
          ) : (
            isFolderShown && <FolderCard now={now} />
          )}
        </div>
      )}
    </Page>
  )
}
