import { Link } from 'wouter'
import { methodsElsewhere } from '#shared/orders/elsewhere'
import type { ReportPage } from '#shared/reports/contract'
import { valueInWords } from '#shared/reports/reports'
import { Card } from '../../../ui/card'
import { booksText, overviewText } from '../../../ui/text/later'
import { pathOf } from '../pages'
import { addressOf, type ReportSelection } from '../rules/asked'
import { columnOf, sumOf } from '../rules/table'
import { moneyText } from '../rules/value-text'
import { rowsOf } from '../use-reports'
import { figuresOf } from './figures'

const text = overviewText.received
const [net, spent] = [columnOf('received', 'net'), columnOf('received', 'spent')]

/** The money received in the drawers and the bank, by payment method. Gift card redemptions are shown below. */
export function ReceivedCard({ now, asked }: { now: ReportPage; asked: ReportSelection }) {
  const rows = rowsOf(now, 'received')
  const { beside } = figuresOf(now)
  const paidBy = (...methods: string[]) =>
    sumOf(
      rows.filter(([method]) => methods.includes(String(method))),
      spent,
    )
  const [leftMinor, spentMinor] = [0 - paidBy('donation'), paidBy('gift', 'voucher')]
  const money = (minor: number) => moneyText(minor, now.currency)
  const line = (name: string, minor: number, href: string) => (
    <Link
      key={name}
      href={href}
      className="flex justify-between gap-3 border-line border-t py-1.5 hover:text-accent"
    >
      <span className="truncate">{name}</span>
      <span className="figures whitespace-nowrap">{money(minor)}</span>
    </Link>
  )
  return (
    <Card className="narrow:w-auto w-66 shrink-0 px-3.5 pt-3.5 pb-2 print:break-inside-avoid print:shadow-none">
      <h2 className="text-panel">{booksText.headings.received}</h2>
      <p className="mt-1 text-figure">{money(sumOf(rows, net))}</p>
      <p className="mb-3 text-ink-faint text-meta">{text.about}</p>
      {rows
        .filter(row => row[net.at] !== 0)
        .map(row => {
          const method = String(row[0])
          return line(
            valueInWords(method, booksText),
            Number(row[net.at]),
            addressOf(pathOf('orders'), { ...asked, method }),
          )
        })}
      <div className="mt-auto text-ink-soft text-meta">
        {spentMinor !== 0 && <p className="py-1.5">{text.spent(money(spentMinor))}</p>}
        {leftMinor !== 0 &&
          line(text.refundsDonated, leftMinor, addressOf(pathOf('orders'), { ...asked, method: 'donation' }))}
        {methodsElsewhere
          .filter(method => paidBy(method) !== 0)
          .map(method =>
            line(
              valueInWords(method, booksText),
              paidBy(method),
              addressOf(pathOf('orders'), { ...asked, method }),
            ),
          )}
        {beside !== 0 && line(text.extras, beside, addressOf(pathOf('by-goods'), asked))}
      </div>
    </Card>
  )
}
