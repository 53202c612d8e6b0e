import type { PrinterView } from '#shared/paper/contract'
import { isShare } from '#shared/paper/printer'
import { printingText } from '../../ui/text'
import { withLocalNetwork } from '../../ui/text/till-system'

/** The port that the till's roll printer is connected to, if any. */
export const portOf = ({ settings }: PrinterView): string | undefined =>
  settings?.address.kind === 'device' && !isShare(settings.address.path) ? settings.address.path : undefined

/** Advice for a printer problem. `name` is the name of the affected print queue. */
export function adviceOn(problem: PrinterView['state'], name: string | undefined): string | undefined {
  if (problem === 'gone' && name && isShare(name)) return printingText.shareUnreachable
  const advice = printingText.problem(problem)
  return advice && problem === 'off' ? withLocalNetwork(advice) : advice
}

/** The outcome of a test print, derived from the printer's state. Undefined until a print has been attempted. */
export function testOutcome(state: PrinterView['state']): 'sent' | 'not-printed' | undefined {
  if (state === 'unknown') return undefined
  return state === 'ready' || state === 'slow' || state === 'unconfirmed' ? 'sent' : 'not-printed'
}
