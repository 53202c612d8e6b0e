/** The signals with which people and service managers ask a process to stop. */
export const stopSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

export function onStopSignal(end: () => void): void {
  for (const signal of stopSignals) process.once(signal, () => end())
}
