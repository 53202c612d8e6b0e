import type { DoorVerdict } from '#shared/door/contract'
import type { DoorResult } from '#shared/door/entry'

export type Signal = 'go' | 'out' | 'ask' | 'stop'

export const signals: Record<DoorResult, Signal> = {
  admitted: 'go',
  out: 'out',
  ask: 'ask',
  'other-door': 'ask',
  unreadable: 'ask',
  receipt: 'ask',
  'not-in': 'ask',
  'already-out': 'ask',
  'no-reentry': 'ask',
  'already-in': 'stop',
  refunded: 'stop',
  replaced: 'stop',
  unpaid: 'stop',
  cancelled: 'stop',
  postponed: 'stop',
  'other-performance': 'stop',
  'other-day': 'stop',
  forged: 'stop',
}

export const isThrough = ({ result }: DoorVerdict): boolean => result === 'admitted' || result === 'out'

/** Whether an order number was scanned. The usher then selects people from that order's party. */
export const isOfNumber = ({ result, seat }: DoorVerdict): boolean =>
  result === 'receipt' || (result === 'unpaid' && !seat)

/** The number of other people covered by a party's shared barcode, once the first person has been admitted. */
export const companionsOf = ({ result, companions = [] }: DoorVerdict): number =>
  result === 'admitted' || result === 'already-in' ? companions.length : 0

/** The first of a party's verdicts that needs the usher's attention, or otherwise the first verdict. */
export const leading = (verdicts: readonly DoorVerdict[]) =>
  verdicts.find(one => !isThrough(one)) ?? verdicts[0]

const tunes: Record<Signal, { hertz: number[]; seconds: number; type: OscillatorType }> = {
  go: { hertz: [880, 1_320], seconds: 0.07, type: 'sine' },
  out: { hertz: [1_320, 880], seconds: 0.07, type: 'sine' },
  ask: { hertz: [660, 660, 660], seconds: 0.11, type: 'triangle' },
  stop: { hertz: [200, 150], seconds: 0.28, type: 'square' },
}

let audio: AudioContext | undefined

/** Initialises audio in advance. It is too slow to do during a scan, and phones allow it only on a touch or key press. */
export function readySound(): AudioContext {
  audio ??= new AudioContext()
  if (audio.state !== 'running') audio.resume().catch(() => {})
  return audio
}

export function sound(signal: Signal): void {
  const context = readySound()
  if (context.state !== 'running') return
  const { hertz, seconds, type } = tunes[signal]
  for (const [n, frequency] of hertz.entries()) {
    const note = new OscillatorNode(context, { frequency, type })
    note.connect(new GainNode(context, { gain: 0.3 })).connect(context.destination)
    note.start(context.currentTime + n * seconds)
    note.stop(context.currentTime + (n + 0.8) * seconds)
  }
}
