import type { Package } from '#shared/seasons/package'
import { Money } from '../../../ui/money'
import { named } from '../../../ui/text'

/** The package's prices per person, so that the cashier can quote them before choosing seats. */
export const Prices = ({ pack: { prices, currency } }: { pack: Package }) => (
  <dl className="grid grid-cols-[minmax(0,1fr)_auto] gap-x-3 text-ink">
    {prices.map(({ zone, priceType, priceName, priceMinor }) => (
      <div key={`${zone} ${priceType}`} className="contents">
        <dt>{`${named(zone)}, ${named(priceName)}`}</dt>
        <dd className="text-right">
          <Money minor={priceMinor} currency={currency} />
        </dd>
      </div>
    ))}
  </dl>
)
