import type { Count, Shift } from '#shared/drawers/shift'
import { dayPageText, drawerPaperText } from '../../../ui/text/later'
import { moneyText } from '../rules/value-text'

const text = dayPageText.shifts

/** For a recounted shift, lists the cash at each count and any other figure that changed. */
export function recountsOf({ counts, currency }: Pick<Shift, 'counts' | 'currency'>): string[] {
  if (counts.length < 2) return []
  const others = counts.map(count => otherFigures(count, currency))
  const changes = [...new Set(others.flatMap(count => [...count.keys()]))].flatMap(name => {
    const figures = others.map(count => count.get(name) ?? '–')
    return new Set(figures).size > 1 ? text.changed(name, figures) : []
  })
  return [text.recounted(counts.map(({ cash }) => moneyText(cash[currency] ?? 0, currency))), ...changes]
}

function otherFigures({ cash, cardMachines = [], vouchers }: Count, currency: string) {
  const figures = new Map<string, string>()
  for (const [own, minor] of Object.entries(cash))
    if (own !== currency) figures.set(own, moneyText(minor, own))
  for (const { terminalId, amountMinor } of cardMachines)
    figures.set(drawerPaperText.cardMachine(terminalId), moneyText(amountMinor, currency))
  if (vouchers !== undefined) figures.set(drawerPaperText.vouchers, String(vouchers))
  return figures
}
