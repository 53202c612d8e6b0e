import { newId } from '#shared/base/ids'
import type { QuotaRow } from '#shared/promoters/contract'
import { blockedAtOnce } from '#shared/selling/block'
import { timeZoneNow, useTimeZone } from '../../stores/terminal'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { performanceName, shortDay, timeOfDay } from '../../ui/dates'
import { FailureCallout } from '../../ui/failure-callout'
import { NumberField, typedCount } from '../../ui/number-field'
import { Table } from '../../ui/table'
import { count } from '../../ui/text'
import { booksText, promotersText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useChecked } from '../../ui/use-form'
import { useRead } from '../../ui/use-latest'
import { unsavedDrafts } from '../../ui/use-unsaved'

const text = promotersText.quotas
const { headings } = booksText

/** The number of places that a promoter's users are allowed to sell for each of the promoter's upcoming events. */
export function QuotasCard({ presenter }: { presenter: string }) {
  const { state, answer, run: read } = useRead(() => terminal.promoters.quotas({ presenter }))
  const timeZone = useTimeZone()
  const saving = useAction(async ({ eventId, ticketType }: QuotaRow, places: number) => {
    await terminal.promoters.setQuota({ operationId: newId(), eventId, ticketType, places }).finally(read)
  })
  return (
    <Card title={text.title(presenter)} className="min-h-40 overflow-hidden">
      <div className="grid gap-2 px-4 py-2">
        <p className="text-ink-faint text-meta">{text.about}</p>
        <FailureCallout state={state.status === 'failed' ? state : saving.state} />
      </div>
      <Table<QuotaRow>
        caption={text.about}
        rows={answer ?? []}
        rowKey={({ eventId, ticketType }) => `${eventId} ${ticketType}`}
        empty={answer && text.none}
        columns={[
          {
            id: 'event',
            title: headings.event,
            className: 'wrap-anywhere',
            cell: ({ eventName, start, ticketName }) => (
              <>
                <p>{`${eventName} · ${ticketName}`}</p>
                <p className="text-ink-faint text-meta">{`${shortDay(start, timeZone)} ${timeOfDay(start, timeZone)}`}</p>
              </>
            ),
          },
          { id: 'free', title: headings.left, align: 'end', cell: ({ free }) => count(free) },
          {
            id: 'places',
            title: text.places,
            className: 'w-52 narrow:w-32',
            cell: row => <QuotaField row={row} onSave={places => saving.run(row, places)} />,
          },
        ]}
      />
    </Card>
  )
}

const useUnsaved = unsavedDrafts<string>()

function QuotaField({ row, onSave }: { row: QuotaRow; onSave(places: number): Promise<boolean> }) {
  const [typed, change] = useUnsaved(`${row.eventId} ${row.ticketType}`)
  const setTyped = (next: string | undefined) => change(() => next)
  const most = Math.min(row.places + row.free, blockedAtOnce)
  const places = typed === undefined ? row.places : (typedCount(typed) ?? Number.NaN)
  const { problems, submit } = useChecked(
    () => ({ ...(!(places <= most) && { places: text.wrong(most) }) }),
    async () => (await onSave(places)) && setTyped(undefined),
  )
  return (
    <form
      onSubmit={submit}
      noValidate
      className="grid grid-cols-[4rem_auto] narrow:grid-cols-1 items-start gap-1.5"
    >
      <NumberField
        name="places"
        label={text.placesOf(
          performanceName({ ...row, eventStart: row.start }, timeZoneNow()),
          row.ticketName,
        )}
        labelShown={false}
        value={typed ?? String(row.places)}
        onValue={setTyped}
        error={problems.places && ''}
      />
      {typed !== undefined && (
        <Button type="submit" kind="primary">
          {text.save}
        </Button>
      )}
      {problems.places && <p className="col-span-full text-danger text-meta">{problems.places}</p>}
    </form>
  )
}
