import { useState } from 'react'
import type { Backup } from '#shared/backups/contract'
import { useTimeZone } from '../../stores/terminal'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { CopyButton } from '../../ui/copy-button'
import { dayAndTime, venueNow } from '../../ui/dates'
import { FailureCallout } from '../../ui/failure-callout'
import { backupsText } from '../../ui/text/later'
import { useRead } from '../../ui/use-latest'

const text = backupsText.byHand

/** The commands for restoring a cluster that runs on other machines. */
export function ByHandCard({ backup: { name, takenAt }, onClose }: { backup: Backup; onClose(): void }) {
  const timeZone = useTimeZone()
  const [opened] = useState(venueNow)
  const { answer, state } = useRead(() => terminal.backups.commands({ name }), name)
  return (
    <Card
      title={text.title(dayAndTime(takenAt, opened, timeZone))}
      className="max-h-full min-h-0 overflow-hidden"
    >
      <div className="grid min-h-0 gap-3 overflow-auto p-4">
        <p>{text.why}</p>
        <ol className="grid list-decimal gap-2 pl-4 text-ink-soft">
          <li>{text.first}</li>
          <li>{text.second}</li>
        </ol>
        {answer?.map(({ node, command }) => (
          <div key={node} className="grid gap-1">
            <div className="flex items-center justify-between text-label">
              {node}
              <CopyButton text={command} label={text.copy(node)} done={text.copied} />
            </div>
            <code className="break-all rounded-control bg-sunken p-2 font-mono text-meta">{command}</code>
          </div>
        ))}
        <FailureCallout state={state} />
        <p className="text-ink-soft">{text.last}</p>
        <Button onClick={onClose}>{text.close}</Button>
      </div>
    </Card>
  )
}
