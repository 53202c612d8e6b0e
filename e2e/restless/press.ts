/** One thing that a hand does. */
export interface Press {
  /** Which till's window it is done at. */
  at: number
  /**
   * A key as Playwright names it, several characters that are typed one after another, a code that is scanned, or
   * a click: on the button of a key (`F1`), on one that begins with a word (`Zone_B`), or at a share of the map (`40,55`).
   */
  does: { key: string } | { type: string } | { scan: string } | { click: string } | { kill: 'node' }
  /** The hand looks at the screen before it goes on. */
  waits: boolean
}

/** In place of a code: the paper of the till's last sale is scanned. */
export const lastSale = 'last-sale'

/** Keys as they are printed on keyboards. */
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

function wordOf({ does }: Press): string {
  if ('key' in does) return renamed(does.key, printed)
  if ('type' in does) return `“${does.type}”`
  if ('click' in does) return `click:${does.click}`
  return 'scan' in does ? `scan:${does.scan}` : 'node-dies'
}

/** What a person has to press to see it again. A dot is a look at the screen; what stands without one is pressed at once. */
export function inWords(presses: readonly Press[]): string {
  const words: string[] = []
  for (const [n, press] of presses.entries()) {
    if (press.at !== (presses[n - 1]?.at ?? 0)) words.push(`till-${press.at + 1}:`)
    words.push(wordOf(press))
    if (press.waits) words.push('·')
  }
  return words.join(' ')
}

/** One press, as `inWords` writes it. */
export function doesOf(word: string): Press['does'] {
  if (/^[“"]/.test(word)) return { type: word.slice(1, -1) }
  if (word.startsWith('scan:')) return { scan: word.slice('scan:'.length) }
  if (word.startsWith('click:')) return { click: word.slice('click:'.length) }
  return word === 'node-dies' ? { kill: 'node' } : { key: renamed(word, nameOf) }
}

/** What `inWords` wrote, or what a person writes like it. */
export function pressesOf(words: string): Press[] {
  const presses: Press[] = []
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
