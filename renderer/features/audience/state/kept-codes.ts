import { recall, remember } from './on-phone'
import { isInFoyer, useVisit } from './visit'

const keptAtMost = 6

/** The codes of reservations made in this browser, newest first. */
export const keptCodes = (): string[] => recall('codes')?.split(' ') ?? []

/** Saves the code for a customer who has neither a printed slip nor an account. */
export function keepCode(code: string): void {
  if (isInFoyer() || useVisit.getState().customer) return
  remember('codes', [code, ...keptCodes()].slice(0, keptAtMost).join(' '))
}
