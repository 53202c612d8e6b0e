import { useRef, useState } from 'react'
import { Link, useLocation } from 'wouter'
import { csvFile, csvText } from '#shared/base/csv'
import { filedName } from '#shared/customers/surname'
import type { SeasonFigures, Subscriber } from '#shared/seasons/contract'
import type { Package } from '#shared/seasons/package'
import { useEvents } from '../../../stores/events'
import { timeZoneNow } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { shortDay } from '../../../ui/dates'
import { saveFile } from '../../../ui/documents'
import { FailureCallout } from '../../../ui/failure-callout'
import { namePartOf } from '../../../ui/name-part'
import { Page } from '../../../ui/page'
import { orderPath } from '../../../ui/paths'
import { Table } from '../../../ui/table'
import { count, format, formatMoney, named } from '../../../ui/text'
import { exportText, seasonsText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useRead } from '../../../ui/use-latest'
import { ManyLinks } from '../../payments/many-links'
import { BackLink } from '../../settings/parts/back-link'
import { dateName, datesText } from '../words'
import { useHasCancelled } from './has-cancelled'
import { packagePath, packagesPath } from './paths'
import { RenewalCard } from './renewal-card'
import { TermsCard } from './terms-card'
import { useSalesMark } from './use-sales-mark'

const { packages: words, subscribers: text } = seasonsText
const figureNames = Object.keys(text.figures) as (keyof typeof text.figures)[]

/** Shows a package's renewal, its subscribers, and its figures compared with last season's. */
export function PackagePage({
  pack,
  packages,
  onChanged,
}: {
  pack: Package
  packages: Package[]
  onChanged(): Promise<void>
}) {
  const { packageId } = pack
  const [, navigate] = useLocation()
  const {
    answer: counted,
    state,
    run,
  } = useRead(() => terminal.seasons.subscribers({ packageId }), useSalesMark(pack))
  /** The count taken before a renewal. It is stale, so it must not be shown next to the renewal's result. */
  const [outdated, setOutdated] = useState<typeof counted>()
  const answer = counted === outdated ? undefined : counted
  const latest = useRef(counted)
  latest.current = counted
  function countAfterRenewal() {
    setOutdated(latest.current)
    return Promise.all([run(), onChanged()])
  }
  const before = packages.find(other => other.packageId === pack.follows)
  const remove = useAction(async () => {
    await terminal.seasons.remove({ packageId })
    navigate(packagesPath)
    await onChanged()
  })
  const hasCancelled = useHasCancelled()
  const subscribers = answer?.subscribers ?? []
  const unpaid = new Map(
    subscribers
      .filter(({ state }) => state === 'waiting')
      .map(({ orderId, name = text.noName }) => [orderId, { orderId, name }]),
  )
  const seasons = [
    ...(answer ? [{ of: pack, figures: answer.figures }] : []),
    ...(before && answer?.before ? [{ of: before, figures: answer.before }] : []),
  ]
  return (
    <Page
      title={pack.name}
      intro={`${datesText(pack)} · ${pack.isOnSale && !hasCancelled(pack) ? words.onSale : words.offSale}`}
      before={<BackLink href={packagesPath} label={words.title} />}
      actions={
        <>
          {answer?.subscribers.length === 0 && (
            <Button busy={remove.busy} onClick={() => void remove.run()}>
              {words.remove}
            </Button>
          )}
          <Button onClick={() => void run()}>{text.again}</Button>
          <Button onClick={() => navigate(`${packagePath(packageId)}/change`)}>{words.change}</Button>
        </>
      }
    >
      <div className="flex min-h-0 flex-col gap-3 overflow-y-auto">
        <FailureCallout state={remove.state} />
        {state.status === 'failed' && <Callout tone="danger" title={text.notCounted} />}
        {hasCancelled(pack) && <Callout tone="warn" title={words.hasCancelled} />}
        {subscribers.some(subscriber => subscriber.lacks?.length) && (
          <Callout tone="warn" title={text.someLack} />
        )}
        <Card className="shrink-0 overflow-hidden">
          <Table<{ of: Package; figures: SeasonFigures }>
            caption={pack.name}
            rows={seasons}
            rowKey={({ of }) => of.packageId}
            empty={text.counting}
            columns={[
              {
                id: 'name',
                title: seasonsText.sale.packages,
                cell: ({ of }) => of.name,
                className: 'wrap-anywhere text-label',
              },
              ...figureNames.map(name => ({
                id: name,
                title: text.figures[name],
                align: 'end' as const,
                cell: ({ of, figures }: (typeof seasons)[number]) => figureText(figures, name, of.currency),
              })),
            ]}
          />
        </Card>
        {before && !pack.choose && <RenewalCard {...{ pack, before }} onRenewed={countAfterRenewal} />}
        <ManyLinks unpaid={[...unpaid.values()]} />
        <Card
          title={text.title}
          className="shrink-0 overflow-hidden"
          aside={
            subscribers.length > 0 && (
              <Button size="small" onClick={() => save(pack, subscribers)}>
                {text.save}
              </Button>
            )
          }
        >
          <Table<Subscriber>
            caption={text.title}
            rows={subscribers}
            rowKey={subscriber => `${subscriber.orderId} ${subscriber.state} ${subscriber.offer}`}
            empty={answer ? text.none : ''}
            columns={[
              {
                id: 'name',
                title: text.name,
                className: 'wrap-anywhere',
                cell: subscriber => (
                  <Link href={orderPath(subscriber.orderId)} className="text-accent">
                    {filedName(subscriber) || text.noName}
                  </Link>
                ),
              },
              { id: 'seats', title: text.seats, cell: seatsText },
              {
                id: 'state',
                title: text.state,
                cell: subscriber => stateText(subscriber, { ...text, oddNight: seasonsText.sale.oddNight }),
              },
            ]}
          />
        </Card>
        <TermsCard pack={pack} />
      </div>
    </Page>
  )
}

function figureText(figures: SeasonFigures, name: keyof typeof text.figures, currency: string): string {
  if (name === 'salesMinor') return formatMoney(figures[name], currency)
  const open =
    name === 'waiting' && figures.waiting > 0 ? ` (${formatMoney(figures.openMinor, currency)})` : ''
  return count(figures[name]) + open
}

const file = exportText.subscribers

/** A subscriber's status, and any action a manager needs to take. */
const stateText = (
  { state, email, otherSeats = [], lacks = [], offer, hasBounced, hasDeposit, seatsOf }: Subscriber,
  words: Pick<typeof file, 'figures' | 'offers' | 'marks' | 'oddNight'>,
) =>
  [
    words.figures[state],
    offer && words.offers[offer],
    hasDeposit && words.marks.deposit,
    hasBounced && words.marks.bounced,
    state === 'waiting' && !email && words.marks.noEmail,
    ...[...new Set(otherSeats.map(otherSeat => otherSeat.eventStart).sort())].map(start =>
      words.oddNight(
        shortDay(start, timeZoneNow()),
        otherSeats
          .flatMap(({ eventStart, seat, zone }) =>
            eventStart === start ? `${named(seat)}${zone ? ` (${named(zone)})` : ''}` : [],
          )
          .join('; '),
      ),
    ),
    ...lacks
      .flatMap(eventId => useEvents.getState().byId.get(eventId) ?? [])
      .map(date => words.marks.lacks(dateName(date, timeZoneNow()))),
    seatsOf && words.marks.seatsOf(seatsOf),
  ]
    .filter(Boolean)
    .join(' · ')

const seatsText = ({ seats }: Subscriber) => seats.map(named).join('; ')

function save({ name }: Package, subscribers: readonly Subscriber[]): void {
  const rows = subscribers.map(subscriber =>
    [
      subscriber.name ?? file.noName,
      String(subscriber.seats.length),
      seatsText(subscriber),
      stateText(subscriber, file),
      subscriber.email ?? '',
      subscriber.phone ?? '',
      subscriber.number ?? '',
    ].map(csvText),
  )
  const lines = [file.headings, ...rows]
  saveFile(csvFile(lines, format), `${[file.fileName, ...namePartOf(name)].join('_')}.csv`)
}
