import type { EventSummary } from '#shared/events/contract'
import type { OfflinePackState } from '#shared/packs/contract'
import { usePaper } from '../../stores/paper'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Card } from '../../ui/card'
import { ConfirmPrompt, confirmIfNeeded } from '../../ui/confirm-prompt'
import { FailureCallout } from '../../ui/failure-callout'
import { KeyedButton } from '../../ui/keyed-button'
import { type DataTableColumn, Table } from '../../ui/table'
import { count } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useIsManager } from '../customers/use-is-manager'
import { ManualTicketsCard } from './manual-tickets-card'
import { RulesCard } from './rules-card'
import { openPack } from './saved-packs'
import { usePack } from './use-pack'

const text = laterText.packsText
const columns: DataTableColumn<OfflinePackState['windows'][number]>[] = [
  { id: 'window', title: text.windows.window, cell: till => till.name },
  { id: 'free', title: text.windows.free, align: 'end', cell: till => count(till.free) },
  {
    id: 'blanks',
    title: text.windows.blanks,
    align: 'end',
    cell: till => `${till.firstBlank}–${till.lastBlank}`,
  },
]

export function PackPage({ event }: { event: EventSummary }) {
  const { pack, says } = usePack(event)
  const isManager = useIsManager()
  return (
    <div className="grid min-h-0 grow grid-cols-[minmax(0,2fr)_minmax(0,3fr)] gap-3">
      <div className="grid grid-cols-1 content-start gap-3 overflow-y-auto">
        {event.status === 'cancelled' ? (
          <Callout tone="warn" title={text.cancelled} />
        ) : (
          pack && <SavedCard eventId={event.eventId} pack={pack} says={says} />
        )}
        {pack && isManager && <RulesCard pack={pack} />}
      </div>
      <ManualTicketsCard event={event} />
    </div>
  )
}

function SavedCard({
  eventId,
  pack: { saved, windows, leftOut = [] },
  says,
}: {
  eventId: string
  pack: OfflinePackState
  says: string
}) {
  const isManager = useIsManager()
  const hasPrinter = usePaper(paper => paper.known && paper.printer.state !== 'none')
  const { state, busy, run } = useAction(async (act: 'open' | 'print' | 'save' | 'divide') => {
    await (act === 'open' ? openPack(eventId) : terminal.packs[act]({ eventId }))
  })
  return (
    <Card
      title={says}
      aside={saved && <span className="text-ink-soft text-meta">{text.edition(saved.edition)}</span>}
    >
      <div className="grid gap-2 px-4 py-3">
        <p className="text-ink-soft">{text.intro}</p>
        <div className="flex flex-wrap gap-2">
          {saved && (
            <KeyedButton keys="Alt+O" busy={busy} onPress={() => run('open')}>
              {text.open}
            </KeyedButton>
          )}
          {saved && (
            <KeyedButton keys="Alt+P" onPress={() => run(hasPrinter ? 'print' : 'open')}>
              {text.print}
            </KeyedButton>
          )}
          <KeyedButton keys="Alt+S" onPress={() => run('save')}>
            {text.save}
          </KeyedButton>
          {saved && isManager && (
            <KeyedButton keys="Alt+N" onPress={() => confirmIfNeeded(text.divideDoubt, () => run('divide'))}>
              {text.divide}
            </KeyedButton>
          )}
        </div>
        <ConfirmPrompt answers={{ yes: text.divide, no: text.keep }} only={text.divideDoubt} />
        <FailureCallout state={state} />
        {leftOut.length > 0 && (
          <Callout tone="warn" title={text.leftOut(leftOut)}>
            {text.leftOutNext}
          </Callout>
        )}
        {saved?.paper === 'failed' && (
          <Callout tone="warn" title={text.notPrinted}>
            {text.notPrintedNext}
          </Callout>
        )}
      </div>
      {saved && (
        <>
          <Table
            caption={text.windows.free}
            columns={columns}
            rows={windows}
            rowKey={till => till.terminalId}
          />
          <p className="wrap-anywhere select-text px-4 py-2 text-ink-soft text-meta">
            {text.file} {saved.path}
          </p>
        </>
      )}
    </Card>
  )
}
