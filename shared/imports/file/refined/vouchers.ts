import { type ColumnMapping, type ColumnSamples, mostAre, samplesOf } from '../column-looks'

/** If another column holds the discount value, `Offer` is the discount's name. */
export function refineVouchers(table: ColumnSamples, match: ColumnMapping): void {
  const columns = match.flatMap((field, n) => (field === 'discount' ? n : []))
  const figuresAt = columns.find(n =>
    mostAre(samplesOf(table, n), cell => /^\W{0,2}\d\S*( ?%)?( off)?$/i.test(cell)),
  )
  for (const n of figuresAt === undefined ? [] : columns.filter(n => n < figuresAt))
    match[n] = match.includes('name') ? '' : 'name'
}
