import { Plus } from 'lucide-react'
import { Link, useLocation } from 'wouter'
import type { Package } from '#shared/seasons/package'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { Money } from '../../../ui/money'
import { Page } from '../../../ui/page'
import { Table } from '../../../ui/table'
import { seasonsText } from '../../../ui/text/later'
import { datesText } from '../words'
import { useHasCancelled } from './has-cancelled'
import { packagePath, packagesPath } from './paths'

const text = seasonsText.packages

export function PackagesPage({ packages }: { packages: Package[] }) {
  const [, navigate] = useLocation()
  const hasCancelled = useHasCancelled()
  return (
    <Page
      title={text.title}
      intro={text.intro}
      actions={
        <Button
          kind="primary"
          icon={<Plus size={16} aria-hidden />}
          onClick={() => navigate(`${packagesPath}/new`)}
        >
          {text.add}
        </Button>
      }
    >
      <Card className="min-h-0 overflow-hidden">
        <Table<Package>
          caption={text.title}
          rows={packages}
          rowKey={({ packageId }) => packageId}
          empty={text.none}
          columns={[
            {
              id: 'name',
              title: text.name,
              className: 'wrap-anywhere',
              cell: ({ packageId, name }) => (
                <Link href={packagePath(packageId)} className="text-accent text-label">
                  {name}
                </Link>
              ),
            },
            { id: 'dates', title: seasonsText.sale.dates, cell: datesText },
            {
              id: 'from',
              title: text.from,
              align: 'end',
              // An imported package has no prices.
              cell: ({ prices, currency }) =>
                prices.length > 0 && (
                  <Money minor={Math.min(...prices.map(price => price.priceMinor))} currency={currency} />
                ),
            },
            {
              id: 'state',
              title: text.state,
              cell: pack =>
                hasCancelled(pack) ? text.dateCancelled : pack.isOnSale ? text.onSale : text.offSale,
            },
          ]}
        />
      </Card>
    </Page>
  )
}
