import { joined } from '../../base/folded'
import type { Entry } from '../entries'
import type { HouseLayout } from '../house-terms'
import { minorIn } from './cells'
import type { Reading } from './reading'
import { Rejection } from './rejection'
import type { Row } from './row'

type Prices = Pick<Entry<'events'>, 'priceMinor' | 'partPrices' | 'otherPrices'>

/** A performance's prices. It gets none unless each place of its plan has one. */
export function pricesIn(
  row: Row<'events'>,
  currency: string,
  layout: HouseLayout | undefined,
  reading: Reading,
): Prices {
  const prices = pricesOfAll(row, currency, reading)
  // The trial has named the price that it cannot read.
  if (row.text('otherPrice') && !prices.otherPrices) return prices
  const worded = row
    .headed('partPrice')
    .find(({ cell }) => !/\d/.test(cell) && minorIn(cell, currency) === undefined)
  if (worded) {
    reading.ask('price-words', `${worded.heading}: ${worded.cell}`)
    return {}
  }
  const said = row.headed('partPrice').map(({ heading, cell }) => ({
    name: /^price for: (.+)/i.exec(heading)?.[1] ?? bare(heading),
    priceMinor: minorIn(cell, currency) ?? unreadable(cell),
  }))
  // The house has one further price for all zones.
  const off = said.length > 0 && row.headed('otherPrice').find(({ cell }) => isLess.test(cell))
  if (off) {
    reading.ask('price-words', `${off.heading}: ${off.cell}`)
    return {}
  }
  if (said.length === 0) return prices
  const show = row.text('name') ?? row.text('production') ?? ''
  if (!layout) {
    reading.ask('parts-without-plan', show)
    return {}
  }
  const { areas, zones = [] } = layout
  const standing = areas.flatMap(({ name, sectionId }) => (sectionId ? [] : { name, sections: [name] }))
  const parts = [...zones, ...standing]
  const priceFor = (name: string) => said.find(own => joined(own.name) === joined(name))?.priceMinor
  // A ticket is sold by its zone, so all sections of a zone must cost the same.
  const partPrices = parts.flatMap(({ name, sections }) => {
    const [priceMinor, ...others] = new Set(
      sections.map(own => priceFor(name) ?? priceFor(own) ?? prices.priceMinor),
    )
    return priceMinor === undefined || others.length > 0 ? [] : { name, priceMinor }
  })
  const names = parts.flatMap(({ name, sections }) => [name, ...sections].map(joined))
  if (partPrices.length === parts.length && said.every(({ name }) => names.includes(joined(name)))) {
    const full = partPrices.map(own => own.priceMinor)
    const dearer = prices.otherPrices?.find(
      ({ priceMinor }) => priceMinor > Math.min(...full) && priceMinor < Math.max(...full),
    )
    if (dearer) reading.ask('dearer', `${show}: ${dearer.name}`)
    return { partPrices, otherPrices: prices.otherPrices }
  }
  const [inFile, onPlan] = [said, parts].map(those => those.map(own => own.name).join(', '))
  reading.ask('other-parts', `${show}: ${inFile} ≠ ${onPlan}`)
  return {}
}

const isLess = / (off|less|weniger)$|^half[ -]price$/i

const bare = (heading: string) => heading.replace(/\s*[([].*|\b(price|preis)\b|[€£$]/gi, '').trim() || heading

function unreadable(cell: string): never {
  throw new Rejection('sum', cell)
}

/** Such as `£12-£18`, `from £10` or `Private hire`. */
const severalPrices = / – |\d ?[-–/+] ?\D?\d|\p{L}{2}.* |\d.* \p{L}{2}/u

/** `£10/£8` and `£10 (£8 conc)` are the full price and that of a concession. */
function pricesOfAll(row: Row<'events'>, currency: string, reading: Reading): Prices {
  const minorOf = (cell: string) => minorIn(cell.trim(), currency)
  const [, full = '', reduced = ''] =
    /^([^/(]+)[/(] ?(?:conc\w*|erm\S*)?([^/()]+?)(?:conc\w*\.?|erm\S*?)?\)?$/i.exec(
      row.text('price') ?? '',
    ) ?? []
  if (
    /^(t\.?b\.?[acd]\.?|to be \w+|poa|pwyc|pay what you \w+|donations?|offen|\?+)$/i.test(
      row.text('price') ?? '',
    )
  )
    return {}
  // Beside columns for further prices, a second sum may be that of another zone.
  const isPair = row.all('otherPrice').length === 0 && (minorOf(reduced) ?? Infinity) < (minorOf(full) ?? 0)
  const cell = row.text('price') ?? ''
  if (!isPair && minorOf(cell) === undefined && severalPrices.test(cell)) {
    reading.ask('price-words', cell)
    return {}
  }
  const others = [...(isPair ? [{ heading: 'Concession', cell: reduced }] : []), ...row.headed('otherPrice')]
  const priceMinor = isPair ? minorOf(full) : row.minor('price', currency)
  /** `£2 off` and `10% off` are the full price less that. */
  function otherMinorOf(text: string): number | undefined {
    const off = isLess.test(text) ? text.replace(/^half.price$/i, '50%').replace(isLess, '') : ''
    const offMinor = off.endsWith('%')
      ? Math.round(((priceMinor ?? 0) * Number.parseFloat(off)) / 100)
      : minorOf(off)
    return offMinor && priceMinor && offMinor <= priceMinor ? priceMinor - offMinor : minorOf(text)
  }
  const worded = others.find(own => otherMinorOf(own.cell) === undefined && /\p{L}{2}/u.test(own.cell))
  if (worded) {
    reading.ask('price-words', `${worded.heading}: ${worded.cell}`)
    return {}
  }
  const otherPrices = others.map(({ heading, cell }) => ({
    name:
      (/^further price: (.+)/i.exec(heading) ?? /^(?:tickets?|prices?) \((\p{L}+)\)$/iu.exec(heading))?.[1] ??
      bare(heading),
    priceMinor: otherMinorOf(cell) ?? unreadable(cell),
  }))
  return {
    priceMinor,
    ...(others.length > 0 && { otherPrices }),
  }
}
