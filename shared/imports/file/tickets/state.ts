import { joined } from '../../../base/folded'
import type { Entry } from '../../entries'
import type { Reading } from '../reading'
import { minorIn, type Row } from '../row'

type State = Entry<'tickets'>['state']

/** An earlier state's words have a later one's in them, such as `unpaid`. */
const words: [State, RegExp][] = [
  [
    'cancelled',
    /cancel|refunded|expired|void|notattending|deleted|released|invalid|declined|failed|storn|abgelaufen|erstattet|ungultig/,
  ],
  [
    'unpaid',
    /pending|unpaid|not(yet)?paid|awaiting|tobepaid|incomplete|reserv|^open$|^offen$|unbezahlt|nichtbezahlt|ausstehend/,
  ],
  [
    'paid',
    /paid|sold|^active$|acquired|attending|check(ed)?in|complete|valid|confirmed|issued|^used$|^ok$|bezahlt|verkauft|gultig/,
  ],
]

/** Undefined for a phrase that may mean two things, such as `Reserved, paid` or `Refund declined`. */
function stateIn(cell: string): State | undefined {
  let rest = joined(cell)
  if (/^part(ial)?(ly)?refunded/.test(rest)) return 'paid'
  const found = words.filter(([, own]) => {
    const had = rest
    rest = rest.replace(new RegExp(own, 'g'), ' ')
    return rest !== had
  })
  const isInDoubt = /not|nicht|refund|part|deposit|anzahl|angezahlt|teil|(un|re|non) /.test(rest)
  return found.length === 1 && !isInDoubt ? found[0]?.[0] : undefined
}

/** Whether a row's tickets are paid. Of several columns, the one that says the least counts. */
export function stateOf(row: Row<'tickets'>, reading: Reading): State {
  const said = row
    .all('status')
    .map(cell => stateIn(cell) ?? reading.askAbout('status', '', { about: cell }).answer)
  if (said.includes('cancelled') || row.isMarked('isCancelled')) return 'cancelled'
  const [price, total, paid, outstanding] = (['price', 'total', 'paidSum', 'outstanding'] as const).map(
    field => minorIn(row.text(field) ?? '', row.currency(row.text(field))),
  )
  const example = row.text('order') ?? row.text('name') ?? ''
  const isShort = paid !== undefined && paid < (total ?? price ?? 0) && !row.text('refunded')
  const isUnpaid = said.includes('unpaid') || row.flag('isPaid') === false
  if (isUnpaid) return paid && isShort ? reading.ask('part-paid', example) : 'unpaid'
  if (said.length === 0 && row.has('isPaid') && !row.text('isPaid')) return reading.ask('unticked', example)
  if (outstanding && paid === 0) return 'unpaid'
  return (outstanding ?? isShort) ? reading.ask('part-paid', example) : 'paid'
}
