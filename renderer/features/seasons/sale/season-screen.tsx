import { ArrowLeft } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { useLocation } from 'wouter'
import type { Package } from '#shared/seasons/package'
import { useEvents } from '../../../stores/events'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { classes } from '../../../ui/classes'
import { FailureCallout } from '../../../ui/failure-callout'
import { Kbd } from '../../../ui/kbd'
import { named } from '../../../ui/text'
import { seasonsText } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'
import { usePageKeys } from '../../../ui/use-page-keys'
import { datesText } from '../words'
import { Dates } from './dates'
import { Party } from './party'
import { SeasonMap } from './season-map'
import { SeatField } from './seat-field'
import { useRequest } from './use-request'

const text = seasonsText.sale

/** The season ticket screen: packages on the left, seats in the middle and subscribers on the right. */
export function SeasonScreen() {
  const [, navigate] = useLocation()
  const { answer, state } = useRead(() => terminal.seasons.list({}))
  const byId = useEvents(events => events.byId)
  const isAhead = ({ eventIds, choose = eventIds.length }: Package) =>
    eventIds.filter(eventId => byId.has(eventId)).length >= choose
  const packages = answer?.packages.filter(pack => pack.isOnSale && isAhead(pack)) ?? []
  const [chosenId, choose] = useState<string>()
  const pack = packages.find(({ packageId }) => packageId === chosenId) ?? packages[0]
  const leave = () => navigate('/counter')
  const move = (by: number) => pack && choose((packages[packages.indexOf(pack) + by] ?? pack).packageId)
  usePageKeys({ ArrowDown: () => move(1), ArrowUp: () => move(-1), Escape: leave })
  const list = (
    <>
      <header className="grid justify-items-start gap-1 p-3">
        <Button
          kind="quiet"
          size="tight"
          keys="Esc"
          icon={<ArrowLeft size={16} aria-hidden />}
          onClick={leave}
        >
          {text.back}
        </Button>
        <h1 className="flex items-center gap-1 text-title">
          {text.title}{' '}
          {packages.length > 1 && (
            <span aria-hidden className="flex gap-1">
              <Kbd>↑</Kbd>
              <Kbd>↓</Kbd>
            </span>
          )}
        </h1>
      </header>
      <ul aria-label={text.packages}>
        {packages.map(candidate => (
          <li key={candidate.packageId} className="border-line border-t">
            <button
              type="button"
              aria-pressed={candidate === pack}
              onClick={() => choose(candidate.packageId)}
              className={classes(
                'flex w-full items-center gap-2 px-3 py-1.5 text-left -outline-offset-2',
                candidate === pack ? 'bg-accent-soft' : 'hover:bg-hover',
              )}
            >
              <span className="min-w-0">
                <span className="wrap-anywhere block text-label">{named(candidate.name)}</span>
                <span className="block text-ink-soft text-meta">{datesText(candidate)}</span>
              </span>
            </button>
          </li>
        ))}
      </ul>
    </>
  )
  if (pack) return <Sale {...{ pack, list }} listed={answer?.priceTypes ?? []} />
  return (
    <div className="h-full bg-surface">
      {list}
      <div className="p-3">{answer ? <p>{text.none}</p> : <FailureCallout state={state} />}</div>
    </div>
  )
}

function Sale({ pack, list, listed }: { pack: Package; list: ReactNode; listed: string[] }) {
  const wished = useRequest(pack)
  return (
    <div className="grid h-full min-h-0 grid-cols-[17rem_minmax(0,1fr)_21rem] narrow:grid-cols-[14rem_minmax(0,1fr)_18rem]">
      <div className="overflow-y-auto border-line border-r bg-surface">
        {list}
        <Dates pack={pack} {...wished} />
      </div>
      <div className="flex min-h-0 flex-col bg-surface">
        {wished.map && <SeatField {...wished} />}
        {wished.map && <SeasonMap {...wished} map={wished.map} />}
      </div>
      <Party {...{ pack, wished, listed }} />
    </div>
  )
}
