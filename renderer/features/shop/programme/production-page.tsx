import { useState } from 'react'
import { Link } from 'wouter'
import type { ShopPerformance, ShopProduction } from '#shared/shop/contract'
import { shopPaths } from '#shared/shop/paths'
import { CodeForm } from '../parts/code-form'
import { BackLink, buttonLook, cardLook, linkLook, Notice, Title } from '../parts/controls'
import { Pending } from '../parts/pending'
import { whyNot } from '../parts/performance-state'
import { shop } from '../state/client'
import { useLoaded } from '../state/use-loaded'
import { useVenue } from '../state/venue'
import { enterCode, useVisit } from '../state/visit'
import { dateOf, momentOf, money, named, text, timeOf, unbroken, words } from '../words'
import { Picture } from './picture'

const datesAtFirst = 8

/** Customers wait on this page for a sale to open or for seats to return, so they should not need to reload it. */
function refreshInMs({ performances }: ShopProduction): number {
  const isImminent = performances.some(({ opensAt }) => opensAt && Date.parse(opensAt) - Date.now() < 60_000)
  return isImminent ? 3_000 : 20_000
}

export function ProductionPage({ productionId }: { productionId: string }) {
  const { takesCodes } = useVenue()
  const code = useVisit(state => state.code)
  const { value, failure } = useLoaded(code ?? '', () => shop.production({ productionId }), refreshInMs)
  const [showsAll, setShowsAll] = useState(false)
  if (!value) return <Pending failure={failure} />
  const { name, type, presenter, description, performances } = value
  const say = text.dates
  return (
    <>
      <BackLink href={shopPaths.programme}>{words.guestText.programme.title}</BackLink>
      <div className="grid items-start gap-x-8 gap-y-5 lg:grid-cols-[1fr_27rem] lg:grid-rows-[auto_1fr]">
        <div className="grid gap-1">
          <div className="mb-3 overflow-hidden rounded-card">
            <Picture production={value} size="large" />
          </div>
          <bdi className="font-semibold text-accent text-meta uppercase tracking-wide">{named(type)}</bdi>
          <Title>{named(name)}</Title>
          {presenter && <p className="text-ink-soft">{say.presentedBy(presenter)}</p>}
        </div>
        <section className="grid gap-3 lg:row-span-2">
          <h2 className="text-title">{say.title}</h2>
          <ul className={`${cardLook} divide-y divide-line`}>
            {performances.slice(0, showsAll ? undefined : datesAtFirst).map(performance => (
              <DateRow key={performance.eventId} performance={performance} usualName={name} />
            ))}
          </ul>
          {performances.length > datesAtFirst && (
            <button
              type="button"
              aria-expanded={showsAll}
              onClick={() => setShowsAll(!showsAll)}
              className={`${linkLook} min-h-10`}
            >
              {showsAll ? say.fewer : say.all(performances.length)}
            </button>
          )}
          {takesCodes && <CodeForm question={say.hasCode} label={say.code} onCode={enterCode} />}
          {code && <Notice role="status" tone="ok" {...say.codeApplied(code)} />}
        </section>
        {description && (
          <p dir="auto" className="whitespace-pre-line leading-relaxed">
            {description}
          </p>
        )}
      </div>
    </>
  )
}

function DateRow({ performance, usualName }: { performance: ShopPerformance; usualName: string }) {
  const { eventId, name, start, location, fromMinor, currency, hasWheelchairSpace } = performance
  const { isOpen } = useVenue()
  const isInBasket = useVisit(state => state.basket?.lines.some(line => line.eventId === eventId))
  const problem = isInBasket || hasWheelchairSpace ? undefined : whyNot(performance)
  const action = isInBasket ? text.basket.change : text.dates.book
  const price = hasWheelchairSpace
    ? words.shopSeatsText.onlyWheelchairs
    : fromMinor && unbroken(words.guestText.programme.from(money(fromMinor, currency, 'short')))
  return (
    <li className="relative flex items-center gap-3 p-3">
      <p
        aria-hidden
        className="w-12 shrink-0 self-start rounded-control bg-accent-soft py-1.5 text-center font-semibold text-accent text-meta uppercase"
      >
        {dateOf(start, { month: 'short' })}
        <span className="block text-title">{dateOf(start, { day: 'numeric' })}</span>
      </p>
      <div className="min-w-0 grow">
        <p className="font-semibold">
          <span className="sr-only">{momentOf(start)}</span>
          <span aria-hidden>
            {dateOf(start, { weekday: 'long' })}, {timeOf(start)}
          </span>
        </p>
        {name !== usualName && <bdi className="block">{named(name)}</bdi>}
        <p className="text-ink-soft">
          {problem ? (
            <>
              <strong className="block font-semibold text-warn">{problem.what}</strong> {problem.next}
            </>
          ) : (
            [named(location), price].filter(Boolean).join(' · ')
          )}
        </p>
      </div>
      {isOpen && (!problem || performance.hasWheelchairSpace) && (
        <Link
          href={shopPaths.performance(eventId)}
          aria-label={`${action}: ${momentOf(start)}`}
          className={`${buttonLook} shrink-0 after:absolute after:inset-0`}
        >
          {action}
        </Link>
      )}
    </li>
  )
}
