import { useState } from 'react'
import type { HallRow } from '#shared/halls/contract'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Card } from '../../../ui/card'
import { dayAndTime, venueNow } from '../../../ui/dates'
import { hallsText as text } from '../../../ui/text/later'
import { ActionPanel, ActionsMenu, Question } from './actions-menu'
import { HallForm } from './hall-form'
import { LayoutRows } from './layout-rows'

/** Shows a hall's layouts and who is editing it. */
export function HallCard({ hall, others }: { hall: HallRow; others: readonly HallRow[] }) {
  const { hallId, name, editor, licensedCapacity } = hall
  const [action, setAction] = useState<'edit' | 'remove'>()
  const timeZone = useTimeZone()
  const close = () => setAction(undefined)
  return (
    <Card
      title={name}
      className="overflow-hidden wrap-anywhere"
      aside={
        <div className="flex shrink-0 items-center gap-2 text-ink-soft text-meta">
          {licensedCapacity && text.licensedFor(licensedCapacity)}
          <ActionsMenu<'edit' | 'remove'>
            label={text.moreFor(name)}
            actions={{ edit: text.hall.edit, remove: text.hall.remove }}
            onAction={setAction}
          />
        </div>
      }
    >
      {editor && (
        <p role="status" className="border-warn-line border-b bg-warn-soft px-4 py-1.5 text-meta text-warn">
          {text.editedBy(editor.name, editor.terminalId, dayAndTime(editor.since, venueNow(), timeZone))}
        </p>
      )}
      {action && (
        <ActionPanel onClose={close}>
          {action === 'edit' ? (
            <HallForm
              hall={hall}
              taken={others}
              button={text.save}
              onSend={details => terminal.halls.edit({ hallId, ...details }).then(close)}
            />
          ) : (
            <Question
              asks={text.hall.askRemove(name)}
              button={text.hall.yesRemove}
              onYes={() => terminal.halls.remove({ hallId }).then(close)}
            />
          )}
        </ActionPanel>
      )}
      {hall.layouts.map(layout => (
        <LayoutRows key={layout.layoutId} hall={hall} layout={layout} />
      ))}
    </Card>
  )
}
