import { isInFoyer, useVisit } from './visit'

const storageName = 'ticketcd.codes'
const keptAtMost = 6

/** The codes of what was reserved in this tab, the newest first. */
export const keptCodes = (): string[] => sessionStorage.getItem(storageName)?.split(' ') ?? []

/** Keeps the code of a guest who has neither a slip nor an account. The foyer's screen is not theirs, and keeps none. */
export function keepCode(code: string): void {
  if (isInFoyer() || useVisit.getState().customer) return
  sessionStorage.setItem(storageName, [code, ...keptCodes()].slice(0, keptAtMost).join(' '))
}
