/** The keys from `from` (inclusive) to `to` (exclusive). Without `to`, the window extends to the end of the prefix. */
export interface KeyWindow {
  from: string
  to?: string
}

/** The parts of a read's result that determine where to read next. */
interface KeyRangePage {
  kvs: readonly { key: string }[]
  /** Whether the window contains more keys after these. */
  more: boolean
  /** The number of keys in the window. */
  count: number
}

/** If a window contains more than this many pages, the next window is made narrower. */
const mostPages = 4

/**
 * Chooses the key window for each page of a long range. For every page, etcd counts all keys in the requested range.
 * Reading a million keys in pages of 5,000 would count them a hundred times over, which takes minutes. Each window
 * therefore ends soon after its page, at the point where the keys' common prefix changes. An empty window costs almost
 * nothing, and is followed by a wider one.
 * @returns a function that takes the previous page and returns the next window, or undefined at the end
 */
export function pageWindows(prefix: string, pageSize: number): (page: KeyRangePage) => KeyWindow | undefined {
  let first: string | undefined
  let last = ''
  let to: string | undefined
  /** The length of the prefix that the window's keys share with `last`. */
  let inCommon = prefix.length
  let emptyInARow = 0
  const end = () =>
    inCommon <= prefix.length
      ? undefined
      : last.slice(0, inCommon - 1) + String.fromCharCode(last.charCodeAt(inCommon - 1) + 1)

  return ({ kvs, more, count }) => {
    const [begin, ending] = [kvs[0]?.key, kvs.at(-1)?.key]
    first ??= begin
    last = ending ?? last
    emptyInARow = ending === undefined ? emptyInARow + 1 : 0
    if (more) {
      if (begin !== undefined && count > mostPages * pageSize) {
        inCommon = Math.max(inCommon, commonLength(begin, last))
        to = end()
      }
      return { from: `${last}\0`, ...(to !== undefined && { to }) }
    }
    if (to === undefined) return undefined
    const from = to
    // The next keys usually share the common prefix of all keys so far.
    const always = commonLength(first ?? last, last)
    const least = always < inCommon ? always : prefix.length
    inCommon = emptyInARow < 2 ? inCommon - 1 : least + Math.floor((inCommon - least) / 2)
    to = end()
    return { from, ...(to !== undefined && { to }) }
  }
}

/** Stops at the first non-ASCII character, because such characters do not sort in the same order as their bytes. */
function commonLength(one: string, other: string): number {
  let n = 0
  while (n < one.length && one[n] === other[n] && one.charCodeAt(n) < 0x7f) n++
  return n
}
