import { useState } from 'react'
import { Link } from 'wouter'
import type { ShopOutput, ShopProduction } from '#shared/shop/contract'
import { shopPaths } from '#shared/shop/paths'
import { cardLook, Field, Title } from '../parts/controls'
import { Pending } from '../parts/pending'
import { whyNot } from '../parts/performance-state'
import { shop } from '../state/client'
import { useLoaded } from '../state/use-loaded'
import { dayOf, momentOf, money, named, text, words } from '../words'
import { Picture } from './picture'

/** A shorter programme is quicker to scroll through than to search. */
const searchFrom = 9

const plain = (typed: string) => typed.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase()

/** Shown at once when the customer comes back, so that they keep their place in the list. */
let lastLoaded: ShopOutput<'programme'> | undefined

export function ProgrammePage() {
  const { value = lastLoaded, failure } = useLoaded('', async () => {
    lastLoaded = await shop.programme({})
    return lastLoaded
  })
  const [search, setSearch] = useState('')
  if (!value) return <Pending failure={failure} />
  const say = words.guestText.programme
  const found = value.productions.filter(({ name, type, presenter = '' }) =>
    plain(`${named(name)} ${named(type)} ${presenter}`).includes(plain(search.trim())),
  )
  return (
    <>
      <div className="grid items-center gap-3 sm:grid-cols-[1fr_18rem]">
        <Title>{say.title}</Title>
        {value.productions.length >= searchFrom && (
          <Field
            type="search"
            label={say.search}
            placeholder={say.search}
            hidesLabel
            value={search}
            onValue={setSearch}
          />
        )}
      </div>
      <p role="status" className={found.length > 0 ? 'sr-only' : 'py-12 text-center text-ink-soft'}>
        {found.length > 0 ? say.found(found.length) : search ? say.noMatch : say.none}
      </p>
      <ul className="grid gap-4 sm:grid-cols-2 lg:grid-cols-3">
        {found.map(production => (
          <Card key={production.productionId} production={production} />
        ))}
      </ul>
    </>
  )
}

function Card({ production }: { production: ShopProduction }) {
  const { productionId, name, type, performances } = production
  const taking = performances.filter(({ state }) => state !== 'cancelled')
  const [first = performances[0], ...later] = taking
  const last = later.at(-1)
  if (!first) return null
  // The most hopeful date speaks for the production.
  const [best = first] = (['on-sale', 'not-yet', 'sold-out'] as const).flatMap(state =>
    taking.filter(one => one.state === state).sort((a, b) => (a.fromMinor ?? 0) - (b.fromMinor ?? 0)),
  )
  const price =
    best.fromMinor && words.guestText.programme.from(money(best.fromMinor, best.currency, 'short'))
  const problem = whyNot(best)
  return (
    <li
      className={`${cardLook} relative flex flex-col overflow-hidden outline-offset-2 hover:shadow-floating has-focus-visible:outline-3`}
    >
      <Picture production={production} size="small" />
      <div className="flex grow flex-col gap-1 p-4">
        <bdi className="font-semibold text-accent text-meta uppercase tracking-wide">{named(type)}</bdi>
        <h2 className="text-title">
          <Link
            href={shopPaths.production(productionId)}
            className="outline-none! after:absolute after:inset-0"
          >
            <bdi>{named(name)}</bdi>
          </Link>
        </h2>
        <p className="text-ink-soft">
          {last ? [...new Set([dayOf(first.start), dayOf(last.start)])].join(' – ') : momentOf(first.start)}
        </p>
        <p className="mt-auto flex items-center justify-between gap-3 pt-2">
          <bdi className="text-ink-soft">
            {last ? text.dates.count(taking.length) : named(first.location)}
          </bdi>
          <strong
            className={`shrink-0 font-semibold ${problem ? 'rounded-full bg-warn-soft px-2.5 py-0.5 text-warn' : ''}`}
          >
            {problem?.what ?? (price || text.dates.book)}
          </strong>
        </p>
      </div>
    </li>
  )
}
