import { ChevronLeft } from 'lucide-react'
import { useMemo, useState } from 'react'
import { Link } from 'wouter'
import type { ShopOutput, ShopPerformance } from '#shared/shop/contract'
import { shopPaths } from '#shared/shop/paths'
import { SeatList } from '../../audience/event/seat-list'
import { SeatMap } from '../../audience/event/seat-map'
import type { SeatingWords } from '../../audience/event/seating'
import { Choices } from '../../audience/parts/controls'
import { BasketBar } from '../basket/basket-bar'
import { CodeForm } from '../parts/code-form'
import { Notice, Title } from '../parts/controls'
import { Pending } from '../parts/pending'
import { PerformanceState } from '../parts/performance-state'
import { Problem } from '../parts/problem'
import { shop } from '../state/client'
import { useLoaded } from '../state/use-loaded'
import { useVenue } from '../state/venue'
import { enterCode, useVisit } from '../state/visit'
import { momentOf, money, named, text, words } from '../words'
import { ChoicePanel } from './choice-panel'
import { needsSeat } from './draft'
import { Quantities } from './quantities'
import { useChoice } from './use-choice'

const pollMs = 3_000
const idlePollMs = 20_000

/** Polls slowly while nothing can be bought, but not so slowly as to miss the opening of the sale. */
function againInMs({ performance: { state, opensAt, mayReturn } }: ShopOutput<'availability'>): number {
  if (state === 'on-sale' || mayReturn) return pollMs
  const untilOpenMs = opensAt ? Date.parse(opensAt) - Date.now() : Infinity
  return Math.max(pollMs, Math.min(idlePollMs, untilOpenMs / 2))
}

/** Choosing tickets for one performance. */
export default function PerformancePage({ eventId }: { eventId: string }) {
  const code = useVisit(state => state.code)
  const now = useLoaded(`${code}`, () => shop.availability({ eventId }), againInMs)
  const offer = useLoaded(`${code} ${now.value?.onSale}`, () => shop.performance({ eventId }))
  if (!now.value || !offer.value) return <Pending failure={now.failure ?? offer.failure} />
  return (
    <>
      <Header performance={now.value.performance} />
      <Problem failure={now.failure} />
      <Chooser offer={offer.value} now={now.value} />
    </>
  )
}

function Header({ performance: { productionId, name, start, location } }: { performance: ShopPerformance }) {
  return (
    <div className="flex items-center gap-1 bg-(--color-marquee) py-2 pr-4 pl-1 text-on-accent [--focus:#fff] sm:pl-2">
      <Link
        href={shopPaths.production(productionId)}
        aria-label={words.shopSeatsText.back}
        className="grid size-10 shrink-0 place-items-center"
      >
        <ChevronLeft aria-hidden className="size-6" />
      </Link>
      <div className="min-w-0">
        <Title className="line-clamp-2 text-tender sm:text-title">{named(name)}</Title>
        <p className="truncate">
          <time dateTime={start}>{momentOf(start)}</time>
          <bdi>{location && ` · ${named(location)}`}</bdi>
        </p>
      </div>
    </div>
  )
}

const views = ['best', 'map', 'list'] as const

function Chooser({ offer, now }: { offer: ShopOutput<'performance'>; now: ShopOutput<'availability'> }) {
  const { performance } = now
  const { guestText, planText, zoomText, shopSeatsText: say } = words
  const { isOpen, takesCodes } = useVenue()
  const hasBasket = useVisit(state => state.basket !== undefined)
  const choice = useChoice(offer, now)
  const { sale, currency, stranded } = choice
  const [view, setView] = useState<(typeof views)[number]>(choice.chosen.length > 0 ? 'map' : 'best')
  const seating = useMemo(
    (): SeatingWords => ({
      named,
      planText,
      zoomText,
      seats: guestText.seats,
      kinds: { ...planText.kinds, seat: undefined },
      money: minor => money(minor, currency),
      placesLeft: ({ left, access }) => say.left(left + access),
    }),
    [currency],
  )

  const isSoldOut = performance.state === 'sold-out'
  const canChoose =
    performance.state === 'on-sale' || (isSoldOut && (choice.isUnderWay || performance.hasWheelchairSpace))
  if (!isOpen || !canChoose)
    return (
      <>
        <div className="mx-auto grid w-full max-w-160 grow content-start gap-3 p-4">
          {isOpen ? (
            <PerformanceState performance={performance} />
          ) : (
            <Notice tone="warn" {...text.problems.plain.SHOP_CLOSED} />
          )}
          {takesCodes && performance.state === 'not-yet' && (
            <CodeForm question={text.dates.hasCode} label={text.dates.code} onCode={enterCode} />
          )}
        </div>
        <BasketBar />
      </>
    )

  async function hold() {
    const isFinding = choice.draft.some(needsSeat)
    if ((await choice.hold()) && isFinding) setView('map')
  }
  const seats = { sale, words: seating, onSeat: choice.toggle }
  const isElsewhere = hasBasket && !choice.isUnderWay && !choice.problem && !choice.hint
  return (
    <div className="flex min-h-0 grow flex-col">
      <div className="flex min-h-0 grow flex-col md:flex-row">
        <div className="flex min-h-0 min-w-0 grow flex-col">
          {sale.plan.count > 0 && (
            <div className="px-3 py-2 sm:px-4 sm:py-3">
              <Choices
                label={guestText.event.show}
                value={view}
                options={views.map(view => [view, say.views[view]])}
                onValue={setView}
                className="justify-center-safe"
              />
            </div>
          )}
          {view === 'map' ? (
            <div className="flex min-h-0 grow flex-col overflow-y-auto sm:px-4 sm:pb-4">
              <SeatMap
                {...seats}
                pinned={stranded === undefined ? undefined : { seat: stranded, label: say.singleSeat }}
              />
            </div>
          ) : (
            <div className="grid grow content-start gap-3 overflow-y-auto p-4 pt-2">
              {isSoldOut && !choice.isUnderWay && <Notice tone="warn" what={say.onlyWheelchairs} />}
              {view === 'list' ? (
                <SeatList {...seats} />
              ) : (
                <Quantities
                  choice={choice}
                  feeMinor={offer.seats.event.feeMinor ?? 0}
                  onSpace={seat => choice.toggle(seat) && setView('map')}
                />
              )}
            </div>
          )}
        </div>
        {!isElsewhere && <ChoicePanel choice={choice} seating={seating} onHold={hold} />}
      </div>
      {isElsewhere && <BasketBar />}
    </div>
  )
}
