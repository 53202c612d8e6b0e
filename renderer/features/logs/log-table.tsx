import type { MergedLog } from '#shared/logs/contract'
import { useTimeZone } from '../../stores/terminal'
import { Tag } from '../../ui/chip'
import { clockTime, shortDay } from '../../ui/dates'
import { Table } from '../../ui/table'
import { logsText as text } from '../../ui/text/later'

const tones = { info: 'neutral', warn: 'warn', error: 'danger' } as const

/** A table of log lines. The messages are always in English. */
export function LogTable({ lines }: Pick<MergedLog, 'lines'>) {
  const timeZone = useTimeZone()
  return (
    <Table
      caption={text.title}
      rows={lines.map((line, n) => ({ line, n }))}
      rowKey={({ n }) => String(n)}
      empty={text.none}
      columns={[
        {
          id: 'at',
          title: text.time,
          cell: ({ line }) => `${shortDay(line.at, timeZone)} ${clockTime(line.at, timeZone)}`,
          className: 'figures whitespace-nowrap',
        },
        { id: 'till', title: text.till, cell: ({ line }) => line.terminalId },
        {
          id: 'level',
          title: text.level,
          cell: ({ line }) => <Tag tone={tones[line.level]}>{text.levels[line.level]}</Tag>,
        },
        {
          id: 'message',
          title: text.message,
          className: 'w-full wrap-anywhere',
          cell: ({ line }) => (
            <div lang="en" translate="no">
              {line.message}
              <p className="font-mono text-ink-faint text-meta">{`${line.action} ${line.detail}`}</p>
            </div>
          ),
        },
      ]}
    />
  )
}
