import { isOfAnotherVenue } from '#shared/backups/backups'
import type { Backup, BackupsState } from '#shared/backups/contract'
import { useComputerName } from '../../stores/computers'
import { useTimeZone } from '../../stores/terminal'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { Tag } from '../../ui/chip'
import { dayAndTime } from '../../ui/dates'
import { FailureCallout } from '../../ui/failure-callout'
import { Table } from '../../ui/table'
import { count } from '../../ui/text'
import { backupsText } from '../../ui/text/later'
import { useNow } from '../../ui/use-now'
import { lastTested, useBackupTest } from './use-backup-test'

const text = backupsText.list

interface BackupListProps extends Pick<BackupsState, 'folder' | 'backups' | 'ownerId' | 'task'> {
  /** Absent if backups cannot be restored from here. */
  onRestore: ((backup: Backup) => void) | undefined
}

/** The backups in this till's folder, each with the result of its check. */
export function BackupList({ folder, backups, ownerId, task, onRestore }: BackupListProps) {
  const timeZone = useTimeZone()
  const now = useNow(60_000)
  const nameOf = useComputerName()
  const test = useBackupTest()
  const taken = ({ takenAt }: Backup) => dayAndTime(takenAt, now, timeZone)
  return (
    <Card title={text.title} className="min-h-27 overflow-hidden">
      <FailureCallout state={test.state} />
      <Table<Backup>
        caption={text.caption}
        rows={backups}
        rowKey={({ name }) => name}
        empty={task ? text.underWay : text.empty}
        columns={[
          { id: 'taken', title: text.taken, cell: taken, className: 'figures whitespace-nowrap' },
          {
            id: 'by',
            title: text.by,
            isSpare: true,
            cell: backup =>
              isOfAnotherVenue(backup, ownerId)
                ? text.till(backup.terminalId, true)
                : nameOf(backup.terminalId),
          },
          {
            id: 'size',
            title: text.size,
            align: 'end',
            isSpare: true,
            cell: ({ bytes }) => backupsText.size(bytes),
          },
          {
            id: 'orders',
            title: text.orders,
            isSpare: true,
            align: 'end',
            cell: ({ found }) => (found ? count(found.orders) : '–'),
          },
          { id: 'state', title: text.state, cell: ({ found }) => <Found found={found} /> },
          {
            id: 'test',
            title: '',
            align: 'end',
            cell: backup => (
              <Button
                size="small"
                kind="quiet"
                className="-mx-4 -my-1"
                autoFocus={backup.name === lastTested()}
                busy={test.busy && backup.name === lastTested()}
                disabled={test.busy && backup.name !== lastTested()}
                aria-label={text.testOf(taken(backup))}
                onClick={() => void test.run({ folder, name: backup.name })}
              >
                {text.test}
              </Button>
            ),
          },
          {
            id: 'restore',
            title: '',
            align: 'end',
            cell: backup =>
              onRestore && (
                <Button
                  size="small"
                  kind="quiet"
                  className="-my-1 -mr-2.5"
                  disabled={task !== undefined}
                  aria-label={text.restoreOf(taken(backup))}
                  onClick={() => onRestore(backup)}
                >
                  {text.restore}
                </Button>
              ),
          },
        ]}
      />
    </Card>
  )
}

export function Found({ found }: Pick<Backup, 'found'>) {
  if (!found) return <Tag>{text.untried}</Tag>
  const { violations } = found
  return violations > 0 ? (
    <Tag tone="warn">{text.violations(violations)}</Tag>
  ) : (
    <Tag tone="ok">{text.verified}</Tag>
  )
}
