import { recall, remember } from './on-phone'
import { useRefresh } from './refresh'
import { boxOffice, isInFoyer, useVisit } from './visit'

const keptAtMost = 6

/** The codes of reservations made in this browser, newest first. */
export const keptCodes = (): string[] => recall('codes')?.split(' ').filter(Boolean) ?? []

/** Saves the code for a customer who has neither a printed slip nor an account. */
export function keepCode(code: string): void {
  if (isInFoyer() || useVisit.getState().customer) return
  remember('codes', [code, ...keptCodes()].slice(0, keptAtMost).join(' '))
}

/** Moves this browser's reservations to the account. One that cannot be moved keeps its code, so it is still listed. */
export async function adoptKeptCodes(): Promise<void> {
  for (const code of keptCodes()) {
    const { isOwn } = await boxOffice.adopt({ codes: [code] }).catch(() => ({ isOwn: false }))
    if (!isOwn) continue
    remember(
      'codes',
      keptCodes()
        .filter(other => other !== code)
        .join(' '),
    )
    useRefresh.setState(({ count }) => ({ count: count + 1 }))
  }
}
