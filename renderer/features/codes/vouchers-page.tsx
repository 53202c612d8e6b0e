import { useState } from 'react'
import type { VoucherView } from '#shared/codes/contract'
import { hasEnded } from '#shared/codes/gift-end'
import { useTimeZone } from '../../stores/terminal'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { Tag } from '../../ui/chip'
import { shortDay, venueNow } from '../../ui/dates'
import { Page } from '../../ui/page'
import { Table } from '../../ui/table'
import { formatMoney } from '../../ui/text'
import { codesText } from '../../ui/text/later'
import { useVenueCurrency } from '../settings/parts/use-venue-currency'
import { ListCard } from './list-card'
import { LockedTag } from './locked-tag'
import { useCodeList } from './use-code-list'
import { VoucherForm } from './voucher-form'

const text = codesText.vouchers

const askVouchers = async (part: { startsWith: string; after?: string; limit: number }) => {
  const { vouchers, more } = await terminal.codes.vouchers(part)
  return { found: vouchers, more }
}

/** The vouchers, and a form to create or edit one. */
export function VouchersPage() {
  const { list, state, startsWith, find, showMore, reload } = useCodeList<VoucherView>(askVouchers)
  const [changed, setChanged] = useState<VoucherView>()
  const currency = useVenueCurrency()
  return (
    <Page title={text.title} intro={text.intro}>
      <div className="grid min-h-0 grow grid-cols-[minmax(0,1fr)_--spacing(80)] items-start gap-3">
        <ListCard
          {...{ title: text.listTitle, startsWith, state }}
          more={list?.more ?? false}
          onFind={find}
          onMore={showMore}
        >
          {list && (
            <VoucherTable
              vouchers={list.found}
              currency={currency}
              empty={startsWith === '' ? text.none : text.noneFound(startsWith)}
              onChange={setChanged}
            />
          )}
        </ListCard>
        <VoucherForm
          // Resets the form when a voucher is reselected after another user has changed it.
          key={JSON.stringify(changed)}
          {...{ changed, currency }}
          onStale={() => void reload()}
          onDone={() => {
            setChanged(undefined)
            void reload()
          }}
          onKeep={() => setChanged(undefined)}
        />
      </div>
    </Page>
  )
}

function VoucherTable(props: {
  vouchers: VoucherView[]
  currency: string
  empty: string
  onChange(voucher: VoucherView): void
}) {
  const { vouchers, currency, empty, onChange } = props
  const zone = useTimeZone()
  return (
    <Table<VoucherView>
      caption={text.title}
      rows={vouchers}
      rowKey={({ code }) => code}
      empty={empty}
      columns={[
        {
          id: 'code',
          title: text.columns.code,
          cell: ({ code }) => (
            <>
              {code}
              <LockedTag kind="voucher" code={code} />
            </>
          ),
          className: 'font-mono whitespace-nowrap',
        },
        {
          id: 'name',
          title: text.columns.name,
          className: 'w-1/3 max-w-0',
          cell: ({ name }) => (
            <span dir="auto" title={name} className="block truncate">
              {name}
            </span>
          ),
        },
        {
          id: 'discount',
          title: text.columns.discount,
          className: 'whitespace-nowrap',
          cell: ({ discount }) => discountText(discount, currency),
        },
        {
          id: 'uses',
          title: text.columns.uses,
          align: 'end',
          className: 'whitespace-nowrap',
          cell: ({ uses, maxUses }) => text.used(uses, maxUses),
        },
        {
          id: 'window',
          title: text.columns.window,
          className: 'text-ink-soft whitespace-nowrap',
          cell: ({ from, until }) =>
            hasEnded({ until }, venueNow()) ? (
              <Tag>{codesText.gifts.ended}</Tag>
            ) : (
              [
                from && text.fromDay(shortDay(from, zone, true)),
                until && text.untilDay(shortDay(until, zone, true)),
              ]
                .filter(Boolean)
                .join(' ') || text.always
            ),
        },
        {
          id: 'events',
          title: text.columns.events,
          className: 'text-ink-soft whitespace-nowrap',
          cell: ({ eventIds }) => (eventIds ? text.eventCount(eventIds.length) : text.all),
        },
        {
          id: 'change',
          title: text.columns.change,
          align: 'end',
          cell: voucher => (
            <Button
              size="small"
              kind="quiet"
              aria-label={text.changeNamed(voucher.code)}
              onClick={() => onChange(voucher)}
            >
              {text.change}
            </Button>
          ),
        },
      ]}
    />
  )
}

function discountText(discount: VoucherView['discount'], currency: string): string {
  switch (discount.kind) {
    case 'percentage':
      return text.percentage(discount.basisPoints)
    case 'amount':
      return formatMoney(discount.amountMinor, currency)
    case 'set-price':
      return text.eachFor(formatMoney(discount.priceMinor, currency))
  }
}
