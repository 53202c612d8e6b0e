import { useState } from 'react'
import { typedPrice } from '#shared/base/money'
import type { PriceList, Production } from '#shared/events/productions'
import { useTimeZone } from '../../../../stores/terminal'
import { terminal } from '../../../../transport'
import { Callout } from '../../../../ui/banner'
import { Button } from '../../../../ui/button'
import { Select } from '../../../../ui/select'
import { amountText } from '../../../../ui/text'
import { eventsText, productionText } from '../../../../ui/text/later'
import { useAction } from '../../../../ui/use-action'
import { SettingsCard } from '../../../settings/parts/settings-card'
import { useDraft } from '../../../settings/parts/use-draft'
import { kindsOf } from '../../price-kinds'
import { priceFrom } from '../../reading'
import { useChoices } from '../../use-choices'
import { whenOf } from '../overlap-question'
import { cellOf, PriceTable } from './price-table'

const text = productionText.prices

/** The prices for a run. Dates that have the same prices are changed together. */
export function PricesCard({
  production,
  onChanged,
}: {
  production: Production
  onChanged(): Promise<void>
}) {
  const { productionId, priceLists, dates } = production
  const timeZone = useTimeZone()
  const [chosen, choose] = useState('')
  const [skipped, setSkipped] = useState(0)
  const current = priceLists.find(one => one.eventIds.includes(chosen)) ?? priceLists[0]
  const { eventIds = [], currency = '' } = current ?? {}
  const listed = useChoices().choices?.priceTypes ?? []
  const cells = priceLists.flatMap(list =>
    list.tickets.flatMap(({ type, prices }) =>
      kindsOf(list.tickets, listed).map(kind => {
        const own = prices.find(({ priceType }) => priceType === kind.priceType)
        const amount = own ? amountText(own.priceMinor, list.currency) : ''
        return { name: cellOf(list, type, kind), list, type, price: own ?? kind, amount }
      }),
    ),
  )
  // The draft stores only the edited prices. It stores them per date, because the groups may split before it is saved.
  const { draft, set, forget } = useDraft<Partial<Record<string, string>>>(`prices ${productionId}`, {})
  const typed = Object.fromEntries(cells.map(({ name, amount }) => [name, draft[name] ?? amount]))
  const retype = (name: string, value: string) =>
    cells
      .filter(cell => cell.name === name)
      .flatMap(({ list, type, price, amount }) =>
        list.eventIds.map(eventId => [
          cellOf({ eventIds: [eventId] }, type, price),
          value === amount ? undefined : value,
        ]),
      )
  const setTyped = (part: [name: string, value: string][]) =>
    set(Object.fromEntries(part.flatMap(([name, value]) => retype(name, value))))
  const changed = cells
    .filter(({ name, amount }) => typed[name] !== amount)
    .map(cell => ({ ...cell, minor: typedPrice(typed[cell.name]?.trim() ?? '', cell.list.currency) }))
  const edited = new Set(changed.map(({ list }) => list))
  // Groups with unsaved changes stay visible.
  const shown = priceLists.filter(list => list === current || edited.has(list))
  const { state, run } = useAction(async () => {
    let left = 0
    for (const own of edited) {
      const prices = changed.flatMap(({ list, type, price, minor }) =>
        list !== own || minor === undefined
          ? []
          : { type, priceType: price.priceType, price: priceFrom(price, minor) },
      )
      const step = { productionId, eventIds: own.eventIds, currency: own.currency, prices, newTickets: [] }
      left += (await terminal.events.priceProduction(step)).skipped.length
    }
    setSkipped(left)
    await onChanged()
    forget()
  })
  const unread = changed.filter(({ minor }) => minor === undefined)
  // The corresponding prices in the groups that were not edited.
  const spared = changed.flatMap(({ name, list, type, price, minor }) =>
    priceLists
      .filter(other => minor !== undefined && other.currency === list.currency)
      .map(other => ({ list: other, name: cellOf(other, type, price), value: typed[name] ?? '', minor }))
      .filter(
        ({ name, minor }) =>
          name in typed &&
          draft[name] === undefined &&
          typedPrice(typed[name] ?? '', list.currency) !== minor,
      ),
  )
  const datesIn = (some: readonly { list: PriceList }[]) =>
    new Set(some.flatMap(({ list }) => list.eventIds)).size
  const [unpriced, ...alike] = dates.filter(date => date.isOpen && date.unpriced)
  const optionOf = ({ eventIds: own }: PriceList) => {
    const first = dates.find(date => date.eventId === own[0])
    return { value: own[0] ?? '', label: first ? text.dates(whenOf(first, timeZone), own.length - 1) : '' }
  }
  return (
    <SettingsCard
      isDirty={changed.length > 0}
      state={state}
      title={text.title}
      aside={
        <p className="text-ink-soft">{`${currency} · ${productionText.performances(eventIds.length)}`}</p>
      }
      locked={dates.some(date => date.isOpen) ? undefined : text.over}
      findProblems={() =>
        Object.fromEntries(
          unread.map(({ name, list }) => [
            name,
            typed[name]?.trim() ? eventsText.problems.amount(list.currency) : text.emptied,
          ]),
        )
      }
      onSave={run}
      savedAs={text.saved(datesIn(changed))}
    >
      {problems => (
        <div className="col-span-2 grid grid-cols-1 gap-3">
          {priceLists.length > 1 && (
            <Select
              label={text.of}
              value={eventIds[0] ?? ''}
              options={priceLists.map(optionOf)}
              onValue={choose}
            />
          )}
          {shown.map(list => (
            <fieldset key={list.eventIds[0]} className="min-w-0">
              {shown.length > 1 && <legend className="font-[550]">{optionOf(list).label}</legend>}
              <PriceTable
                {...{ list, problems }}
                kinds={kindsOf(list.tickets, listed)}
                typed={typed}
                onTyped={part => {
                  choose(optionOf(list).value)
                  setTyped(Object.entries(part))
                }}
              />
            </fieldset>
          ))}
          {spared.length > 0 && (
            <div className="flex flex-wrap items-center justify-between gap-2">
              <p className="text-warn">{text.spared(datesIn(spared))}</p>
              <Button size="small" onClick={() => setTyped(spared.map(({ name, value }) => [name, value]))}>
                {text.toAll}
              </Button>
            </div>
          )}
          {unpriced && (
            <p className="text-warn">{text.unpriced(text.dates(whenOf(unpriced, timeZone), alike.length))}</p>
          )}
          <p className="text-ink-faint text-meta">{text.hint}</p>
          {skipped > 0 && <Callout tone="warn" title={productionText.bar.skipped(skipped)} />}
        </div>
      )}
    </SettingsCard>
  )
}
