/** How the seats of a row are numbered, as the plan shows them from left to right. */
export interface Numbering {
  /**
   * `odd-left` and `odd-right` count outwards from the centre, with even numbers on the other side. `hundreds` numbers
   * the centre block 101, 102…, with odd numbers in the left block and even numbers in the right.
   */
  scheme: 'consecutive' | 'odd' | 'even' | 'odd-left' | 'odd-right' | 'hundreds'
  /** The lowest number. Defaults to 1. */
  first?: number | undefined
  /** Counts from the right end of the row. */
  isFromRight?: boolean | undefined
}

/**
 * The labels of a row's seats, from left to right.
 * @param blocks the number of seats in each block between aisles; a single number if the row has no aisle
 */
export function seatLabels(blocks: readonly number[], numbering: Numbering): string[] {
  const { scheme, first = 1, isFromRight = false } = numbering
  const count = blocks.reduce((sum, size) => sum + size, 0)
  const run = (length: number, from: number, step = 2) => Array.from({ length }, (_, n) => from + n * step)
  const directed = (numbers: number[]) => (isFromRight ? numbers.reverse() : numbers)
  const [odd, even] = first % 2 === 1 ? [first, first + 1] : [first + 1, first]
  const outwards = (left: number, leftFirst: number, rightFirst: number, middle: number[] = []) => [
    ...run(left, leftFirst).reverse(),
    ...middle,
    ...run(count - left - middle.length, rightFirst),
  ]
  const [leftBlock = 0] = blocks
  const numbers: Record<Numbering['scheme'], () => number[]> = {
    consecutive: () => directed(run(count, first, 1)),
    odd: () => directed(run(count, odd)),
    even: () => directed(run(count, even)),
    'odd-left': () => outwards(blocks.length === 2 ? leftBlock : Math.ceil(count / 2), odd, even),
    'odd-right': () => outwards(blocks.length === 2 ? leftBlock : Math.floor(count / 2), even, odd),
    hundreds() {
      if (blocks.length < 3) return directed(run(count, 101, 1))
      return outwards(leftBlock, odd, even, directed(run(count - leftBlock - (blocks.at(-1) ?? 0), 101, 1)))
    },
  }
  return numbers[scheme]().map(String)
}

export interface Lettering {
  /** Labels to skip, such as `I` and `O`. Longer labels containing a skipped letter are skipped too. */
  without?: readonly string[] | undefined
  /** The labels after Z are AA, BB, CC instead of AA, AB, AC. */
  isDoubling?: boolean | undefined
}

/** `count` row labels starting at `first`: `A`, `B`… or `1`, `2`… or `R01`, `R02`… */
export function rowLabels(
  first: string,
  count: number,
  { without = [], isDoubling }: Lettering = {},
): string[] {
  const skipped = without.map(label => label.toUpperCase())
  const isSkipped = (label: string) =>
    skipped.some(one => (/^[A-Z]$/.test(one) && !/\d/.test(label) ? label.includes(one) : label === one))
  const labels: string[] = []
  // The limit on `n` ends the loop even if every label is skipped.
  for (let label = first, n = 0; labels.length < count && n < count * 30; n++) {
    if (!isSkipped(label.toUpperCase())) labels.push(label)
    label = labelAfter(label, isDoubling)
  }
  return labels
}

function labelAfter(label: string, isDoubling = false): string {
  const [, start, digits] = /^(.*?)(\d+)$/.exec(label) ?? []
  if (digits) return start + String(Number(digits) + 1).padStart(digits.length, '0')
  const last = label.at(-1) ?? ''
  const isAtEnd = last.toUpperCase() === 'Z'
  const next = String.fromCharCode(last.charCodeAt(0) + (isAtEnd ? -25 : 1))
  if (isDoubling) return next.repeat(label.length + Number(isAtEnd))
  const before = label.slice(0, -1)
  return (isAtEnd ? (before ? labelAfter(before) : next) : before) + next
}
