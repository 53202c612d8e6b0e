/** One input by the cashier. */
export interface MonkeyInput {
  /** The index of the till that gets the input. */
  at: number
  /**
   * A key (by its Playwright name), a string to type, a code to scan, or a click. A click's target is a shortcut's button
   * (`F1`), a button whose label starts with the given text (`Zone_B`), or a position on the map given as percentages
   * (`40,55`).
   */
  does: { key: string } | { type: string } | { scan: string } | { click: string } | { kill: 'node' }
  /** Whether the cashier looks at the screen before the next press. */
  waits: boolean
}

/** A placeholder that stands for the order number of the till's last sale in a scan. */
export const lastSale = 'last-sale'

/** Key names as printed on a keyboard. */
const printed: Record<string, string> = {
  Escape: 'Esc',
  Control: 'Ctrl',
  ArrowDown: '↓',
  ArrowUp: '↑',
  ArrowLeft: '←',
  ArrowRight: '→',
  PageDown: 'Page↓',
  PageUp: 'Page↑',
}
const nameOf = Object.fromEntries(Object.entries(printed).map(([name, print]) => [print, name]))

const renamed = (chord: string, names: Record<string, string>) =>
  chord
    .split(/\+(?=.)/)
    .map(part => names[part] ?? part)
    .join('+')

function wordOf({ does }: MonkeyInput): string {
  if ('key' in does) return renamed(does.key, printed)
  if ('type' in does) return `“${does.type}”`
  if ('click' in does) return `click:${does.click}`
  return 'scan' in does ? `scan:${does.scan}` : 'node-dies'
}

/**
 * Formats presses so that a person can repeat them. A dot means "look at the screen". Presses with no dot between them
 * follow each other without a pause.
 */
export function inWords(presses: readonly MonkeyInput[]): string {
  const words: string[] = []
  for (const [n, press] of presses.entries()) {
    if (press.at !== (presses[n - 1]?.at ?? 0)) words.push(`till-${press.at + 1}:`)
    words.push(wordOf(press))
    if (press.waits) words.push('·')
  }
  return words.join(' ')
}

/** Parses one press in the format of `inWords`. */
export function doesOf(word: string): MonkeyInput['does'] {
  if (/^[“"]/.test(word)) return { type: word.slice(1, -1) }
  if (word.startsWith('scan:')) return { scan: word.slice('scan:'.length) }
  if (word.startsWith('click:')) return { click: word.slice('click:'.length) }
  return word === 'node-dies' ? { kill: 'node' } : { key: renamed(word, nameOf) }
}

/** Parses presses in the format of `inWords`. */
export function pressesOf(words: string): MonkeyInput[] {
  const presses: MonkeyInput[] = []
  let at = 0
  for (const [word] of words.matchAll(/“[^”]*”|"[^"]*"|\S+/g)) {
    const till = /^till-(\d+):$/.exec(word)
    const last = presses.at(-1)
    if (till) at = Number(till[1]) - 1
    else if (word !== '·' && word !== '.') presses.push({ at, does: doesOf(word), waits: false })
    else if (last) last.waits = true
  }
  return presses
}
