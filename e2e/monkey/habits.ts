import type { Random } from '../../electron/services/demo/venue/random'
import { firstNames, surnames } from './names'
import { doesOf, type MonkeyInput } from './press'

/** The PIN of the venue's manager. */
export const supervisorPin = '4711'

/** A placeholder for a name, code or amount, chosen at random for each walk. */
const anyWord = '"…"'
const words = [...surnames, ...firstNames, 'xmas10', 'WEIGH10', 'RAFFLE-50', 'EUR 20', 'fifty']

/** Sequences that a cashier performs in one go. Each entry is one press. */
const habits: readonly { often: number; does: readonly string[] }[] = [
  // Everyday actions.
  { often: 9, does: ['F1'] },
  { often: 4, does: ['F2'] },
  { often: 4, does: ['PageDown', 'F1', 'F1', 'F1', 'F1', 'F1', 'F1'] },
  { often: 3, does: ['PageDown', 'PageDown', '3', 'F1', 'F1', 'F1', 'F2', 'Alt+b'] },
  { often: 2, does: ['F3'] },
  { often: 3, does: ['2', 'F1'] },
  { often: 1, does: ['1', '2', 'F2'] },
  { often: 2, does: ['Shift+F1'] },
  { often: 8, does: ['Enter'] },
  { often: 3, does: ['5', '0', 'Enter'] },
  { often: 2, does: ['2', '0', '0'] },
  { often: 2, does: ['Backspace'] },
  { often: 3, does: ['Escape'] },
  { often: 1, does: ['Escape', 'Escape'] },
  { often: 4, does: ['PageDown'] },
  { often: 2, does: ['PageUp'] },
  { often: 2, does: ['Alt+b'] },
  { often: 1, does: ['Alt+w'] },
  { often: 1, does: ['F1', 'Alt+y'] },
  // Payment methods.
  { often: 2, does: ['F1', 'F9', 'Enter'] },
  { often: 2, does: ['F1', 'F9', 'Alt+n'] },
  { often: 2, does: ['F1', 'F9', 'Alt+u'] },
  { often: 4, does: ['F1', 'F9', 'Alt+u', 'Alt+u', 'Alt+y'] },
  { often: 1, does: ['F9'] },
  { often: 1, does: ['F10', 'Escape'] },
  { often: 3, does: ['F1', 'Control+Enter', '"Zimmermann"', 'Enter'] },
  { often: 1, does: ['F1', 'Control+Enter', '"Quill"', 'Alt+p', 'Enter'] },
  { often: 1, does: ['Control+Enter', '"gipwbvde"', 'Enter'] },
  { often: 1, does: ['Alt+i', 'Escape'] },
  { often: 1, does: ['Alt+g', '"NOSUCHCARD"', 'Enter', 'Escape'] },
  { often: 1, does: ['Alt+v', '"SPRING"', 'Enter', 'Escape'] },
  { often: 1, does: ['Control+d', 'Escape'] },
  { often: 1, does: ['Control+s', 'Escape'] },
  { often: 1, does: ['Control+ArrowDown', '"Oona"', 'Enter'] },
  { often: 1, does: ['Control+ArrowUp', 'Enter'] },
  { often: 2, does: ['Control+z', 'Enter'] },
  { often: 1, does: ['Control+z', 'Escape'] },
  // Actions that need a supervisor's approval, tried with approval, without approval and with a wrong PIN.
  { often: 2, does: ['F8', 'Enter', 'Escape'] },
  { often: 1, does: ['F8', 'Enter', `"${supervisorPin}"`, 'Enter'] },
  { often: 1, does: ['F1', 'F8', 'Enter', '"0000"', 'Enter', 'Escape'] },
  // Reopening an order: exchanging it for a cheaper or equal ticket, or just viewing it.
  { often: 2, does: ['F1', 'Enter', 'scan:last-sale', 'Alt+x', 'F8', 'Enter', 'Escape', 'Escape'] },
  {
    often: 1,
    does: ['F1', 'Enter', 'scan:last-sale', 'Alt+x', 'PageDown', 'F1', 'Enter', 'Escape', 'Escape'],
  },
  {
    often: 1,
    does: ['F1', 'Enter', 'scan:last-sale', 'Alt+x', 'F2', 'Enter', `"${supervisorPin}"`, 'Enter'],
  },
  {
    often: 1,
    does: ['F1', 'Enter', 'scan:last-sale', 'Alt+r', `"${supervisorPin}"`, 'Enter', 'click:Counter'],
  },
  { often: 1, does: ['F1', '5', '0', 'Enter', 'Alt+c', '"52"', 'Enter'] },
  // Using the mouse.
  { often: 3, does: ['click:F1'] },
  { often: 2, does: ['F1', 'Enter', 'click:F2'] },
  { often: 2, does: ['F1', 'click:Exact'] },
  { often: 1, does: ['click:F1', 'click:F9', 'click:Declined', 'Enter'] },
  { often: 2, does: ['click:Zone_C', 'F1'] },
  { often: 2, does: ['click:20,42', 'click:22,44', 'F1'] },
  { often: 1, does: ['click:60,90', 'click:60,90'] },
  // Choosing seats manually.
  { often: 2, does: ['ArrowDown', 'ArrowLeft', 'Enter', 'Escape'] },
  { often: 1, does: ['ArrowDown', 'ArrowRight', 'Enter', 'Enter', 'Escape', 'F1'] },
  // Searching.
  { often: 2, does: ['/', '"salt"', 'Enter'] },
  { often: 2, does: ['/', '"schub"', 'Escape'] },
  { often: 1, does: ['/', '"night"', 'Enter'] },
  { often: 1, does: ['Control+k', '"zimmermann"', 'Escape'] },
  { often: 1, does: ['scan:T01-000001', 'click:Counter'] },
  { often: 1, does: ['Control+ArrowRight', anyWord, 'Enter', 'Escape', 'click:Counter'] },
  // Typing a customer's name, a code or an amount while no field is open. This is tried on each screen and during a sale.
  { often: 4, does: [anyWord, 'Enter', 'Escape', 'click:Counter'] },
  ...['Orders', 'Cash_drawer', 'Customers'].map(screen => ({
    often: 1,
    does: [`click:${screen}`, anyWord, 'Enter', 'Escape', 'click:Counter'],
  })),
  ...['Enter', 'F9', 'F10'].map(key => ({
    often: 1,
    does: ['F1', key, anyWord, 'Enter', 'Escape', 'click:Counter'],
  })),
  { often: 1, does: ['F1', 'Enter', 'scan:last-sale', anyWord, 'Enter', 'Escape', 'click:Counter'] },
  // Pressing the counter's shortcuts on an order's page.
  ...[
    ['F9', 'Enter'],
    ['2', '0', '0', 'Enter'],
    ['F10', '5', 'Enter', 'Escape'],
    ['F1', 'Escape'],
  ].map(keys => ({
    often: 2,
    does: ['F1', 'Control+Enter', '"Oona"', 'Enter', 'scan:last-sale', 'Alt+t', ...keys, 'click:Counter'],
  })),
  // A split payment, with a voucher partway through or a banknote at the end.
  { often: 2, does: ['F1', 'F10', '5', 'Enter', 'Alt+v', '"WEIGH10"', 'Enter', 'Enter', 'Enter'] },
  { often: 2, does: ['F1', 'F10', '5', 'Enter', 'Enter', '9', '0', 'Enter', 'F1'] },
  // Accidental key presses.
  { often: 1, does: ['F1', 'Control+h', 'Escape'] },
  { often: 1, does: ['0', 'F1'] },
  { often: 1, does: ['1', '0', '0', '0', 'F1'] },
  { often: 1, does: ['F1', 'F1', 'F2', 'F1', 'Shift+F1', 'F3', 'F1', 'F2', 'F1', 'F1'] },
  { often: 1, does: ['Enter', 'Enter'] },
]

export interface WalkOptions {
  tills: number
  /** The number of habits. */
  length: number
  /** Whether a node is killed occasionally. */
  kills: boolean
  /** If set, every second habit contains these presses (for example, `F10 5`). */
  favours?: string | undefined
}

/** Generates a random walk: the presses, which till receives each, and whether the cashier waits for the screen. */
export function drawWalk(random: Random, { tills, length, kills, favours }: WalkOptions): MonkeyInput[] {
  const favoured = habits.filter(({ does }) => does.join(' ').includes(favours ?? ''))
  if (favoured.length === 0) throw new Error(`no habit has ${favours}`)
  return Array.from({ length }, (_, place) => {
    const at = random.next() < 0.7 ? 0 : random.below(tills)
    const haste = random.pick([0, 0, 0.5, 1])
    if (kills && random.next() < 0.01) return [{ at, does: { kill: 'node' as const }, waits: false }]
    const { does } = random.weighted(place % 2 === 0 ? favoured : habits, ({ often }) => often)
    return does.map((written, n) => ({
      at,
      does: written === anyWord ? { type: random.pick(words) } : doesOf(written),
      waits: n === does.length - 1 ? random.next() >= haste / 2 : random.next() >= haste,
    }))
  }).flat()
}
