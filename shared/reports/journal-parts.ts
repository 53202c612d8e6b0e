import { rateText } from './bookings'
import { accountIn, type JournalLine, type Keeping } from './journal'

/** A line as posted by accounting software. The `netMinor` values of each journal add up to zero. */
export type JournalLineBase = Omit<JournalLine, 'basisPoints' | 'taxMinor' | 'amountMinor'>

/** Splits net lines and their separate tax lines into files of at most `most` lines. No journal spans two files. */
export function postedFiles(
  lines: readonly JournalLine[],
  most: number,
  keeping: Keeping,
): JournalLineBase[][] {
  const journals = new Map<string, JournalLine[]>()
  for (const line of lines) {
    if (!journals.has(line.journal)) journals.set(line.journal, [])
    journals.get(line.journal)?.push(line)
  }
  const files: JournalLineBase[][] = [[]]
  for (const journal of journals.values())
    for (const part of inParts(withTaxApart(journal, keeping), most, keeping)) {
      const last = files.at(-1)
      if (last && last.length + part.length <= most) last.push(...part)
      else files.push(part)
    }
  return files
}

function withTaxApart(journal: readonly JournalLine[], keeping: Keeping): JournalLineBase[] {
  const { exportText, format } = keeping.books
  const taxes = new Map<number | null, JournalLineBase>()
  for (const line of journal)
    taxes.set(line.basisPoints, {
      ...line,
      ...accountIn('tax', keeping),
      text: exportText.bookings.taxAt(rateText(line.basisPoints, format)),
      netMinor: (taxes.get(line.basisPoints)?.netMinor ?? 0) + line.taxMinor,
    })
  // These file formats have no column for the rate.
  const named = journal.map(line =>
    line.basisPoints !== null &&
    journal.some(
      other =>
        other.account === line.account &&
        other.basisPoints !== null &&
        other.basisPoints !== line.basisPoints,
    )
      ? { ...line, text: `${line.text} (${rateText(line.basisPoints, format)} %)` }
      : line,
  )
  return [...named, ...taxes.values()].filter(({ netMinor }) => netMinor !== 0)
}

/**
 * Splits a journal that is too long for one file. Each part gets a balancing line in the deposits account, and these
 * lines cancel each other out.
 */
function inParts(journal: JournalLineBase[], most: number, keeping: Keeping): JournalLineBase[][] {
  const [first] = journal
  if (!first || journal.length <= most) return [journal]
  const size = most - 1
  return Array.from({ length: Math.ceil(journal.length / size) }, (_, n) => {
    const part = journal.slice(n * size, (n + 1) * size)
    const netMinor = -part.reduce((sum, line) => sum + line.netMinor, 0)
    const text = keeping.books.exportText.bookings.carried
    if (netMinor !== 0) part.push({ ...first, ...accountIn('deposits', keeping), text, netMinor })
    return part.map(line => ({ ...line, journal: `${line.journal}-${n + 1}` }))
  })
}
