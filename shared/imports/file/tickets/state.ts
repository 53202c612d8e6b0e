import { joined } from '../../../base/folded'
import type { Entry } from '../../entries'
import type { Reading } from '../reading'
import { minorIn, type Row } from '../row'

type State = Entry<'tickets'>['state']

/** The first that fits counts. */
const words: [State | undefined, RegExp][] = [
  ['paid', /^part(ial)?(ly)?refunded/],
  // Nothing says how much of it is paid.
  [undefined, /^part|deposit|anzahl|angezahlt|^teil/],
  [
    'cancelled',
    /cancel|refunded|expired|void|notattending|deleted|released|invalid|declined|failed|storn|abgelaufen|erstattet|ungultig/,
  ],
  [
    'unpaid',
    /pending|unpaid|notpaid|awaiting|tobepaid|incomplete|reserv|^open$|^offen$|unbezahlt|nichtbezahlt|ausstehend/,
  ],
  [
    'paid',
    /paid|sold|^active$|acquired|attending|check(ed)?in|complete|valid|confirmed|issued|^used$|^ok$|bezahlt|verkauft|gultig/,
  ],
]

/** Whether a row's tickets are paid. Of several columns, the one that says the least counts. */
export function stateOf(row: Row<'tickets'>, reading: Reading): State {
  const said = row
    .all('status')
    .map(
      cell =>
        words.find(([, own]) => own.test(joined(cell)))?.[0] ??
        reading.askAbout('status', '', { about: cell }).answer,
    )
  if (said.includes('cancelled') || row.isMarked('isCancelled')) return 'cancelled'
  if (said.includes('unpaid') || row.flag('isPaid') === false) return 'unpaid'
  const [price, total, paid, outstanding] = (['price', 'total', 'paidSum', 'outstanding'] as const).map(
    field => minorIn(row.text(field) ?? '', row.currency(row.text(field))),
  )
  if (outstanding && paid === 0) return 'unpaid'
  const isShort = said.length === 0 && paid !== undefined && paid < (total ?? price ?? 0)
  const isInDoubt = outstanding ?? isShort
  return isInDoubt ? reading.ask('part-paid', row.text('order') ?? row.text('name') ?? '') : 'paid'
}
