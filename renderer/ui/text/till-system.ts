import type { OperatingSystem } from '#shared/base/paths'
import { commonText } from '.'

let system: OperatingSystem | undefined

/** The operating system of the till's computer, once the till has reported it. */
export const tillSystem = (): OperatingSystem | undefined => system

export function setTillSystem(named: OperatingSystem | undefined): void {
  system = named
}

/** Extends the advice for an unreachable computer or device: macOS may be denying local network access. */
export const withLocalNetwork = (advice: string): string =>
  system === 'macos' ? `${advice} ${commonText.localNetwork}` : advice
