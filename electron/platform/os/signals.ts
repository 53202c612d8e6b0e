/** The signals that users and service managers send to stop a process. */
export const stopSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

export function onStopSignal(end: () => void): void {
  for (const signal of stopSignals) process.once(signal, () => end())
}
