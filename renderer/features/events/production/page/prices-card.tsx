import { useState } from 'react'
import { typedPrice } from '#shared/base/money'
import type { PriceList, Production } from '#shared/events/productions'
import { useTimeZone } from '../../../../stores/terminal'
import { terminal } from '../../../../transport'
import { Callout } from '../../../../ui/banner'
import { Select } from '../../../../ui/select'
import { amountText } from '../../../../ui/text'
import { eventsText, productionText } from '../../../../ui/text/later'
import { useAction } from '../../../../ui/use-action'
import { SettingsCard } from '../../../settings/parts/settings-card'
import { useDraft } from '../../../settings/parts/use-draft'
import { priceFrom } from '../../reading'
import { whenOf } from '../overlap-question'
import { cellOf, PriceTable } from './price-table'

const text = productionText.prices

/** The prices of a run. Dates that have the same prices are changed together. */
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
  const list = priceLists.find(one => one.eventIds.includes(chosen)) ?? priceLists[0]
  const { eventIds = [], currency = '', tickets = [] } = list ?? {}
  const cells = tickets.flatMap(({ type, prices }) =>
    prices.map(price => ({ name: cellOf(type, price), type, price })),
  )
  const saved = Object.fromEntries(
    cells.map(({ name, price }) => [name, amountText(price.priceMinor, currency)]),
  )
  const { draft, seen, isDirty, set, forget } = useDraft(`prices ${eventIds[0]}`, saved)
  const changed = cells
    .filter(({ name }) => draft[name] !== seen[name])
    .map(cell => ({ ...cell, minor: typedPrice(draft[cell.name]?.trim() ?? '', currency) }))
  const { state, run } = useAction(async () => {
    const prices = changed.flatMap(({ type, price, minor }) =>
      minor === undefined ? [] : { type, priceType: price.priceType, price: priceFrom(price, minor) },
    )
    const step = { productionId, eventIds, currency, prices, newTickets: [] }
    setSkipped((await terminal.events.priceProduction(step)).skipped.length)
    await onChanged()
    forget()
  })
  const unread = changed.filter(({ minor }) => minor === undefined)
  const optionOf = ({ eventIds: own }: PriceList) => {
    const first = dates.find(date => date.eventId === own[0])
    return first ? { value: first.eventId, label: text.dates(whenOf(first, timeZone), own.length - 1) } : []
  }
  return (
    <SettingsCard
      {...{ isDirty, state }}
      title={text.title}
      aside={
        <p className="text-ink-soft">{`${currency} · ${productionText.performances(eventIds.length)}`}</p>
      }
      locked={dates.some(date => date.isOpen) ? undefined : text.over}
      findProblems={() =>
        Object.fromEntries(unread.map(({ name }) => [name, eventsText.problems.amount(currency)]))
      }
      onSave={run}
    >
      {problems => (
        <div className="col-span-2 grid grid-cols-1 gap-3">
          {priceLists.length > 1 && (
            <Select
              label={text.of}
              value={eventIds[0] ?? ''}
              options={priceLists.flatMap(optionOf)}
              onValue={choose}
            />
          )}
          <PriceTable {...{ tickets, problems }} typed={{ ...saved, ...draft }} onTyped={set} />
          <p className="text-ink-faint text-meta">{text.hint}</p>
          {skipped > 0 && <Callout tone="warn" title={productionText.bar.skipped(skipped)} />}
        </div>
      )}
    </SettingsCard>
  )
}
