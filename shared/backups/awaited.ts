interface AwaitedTill {
  terminalId: string
  name: string
  hostedBy?: string | undefined
  comparedWith?: string | undefined
  paperReadIn?: string | undefined
  isPaperDue?: boolean | undefined
}

/** Whether a terminal's journal was last compared with a different cluster, or with this cluster before it lost data. */
export const isAwaited = ({ comparedWith }: AwaitedTill, clusterId: string): boolean =>
  comparedWith !== undefined && comparedWith !== clusterId

/** Whether an admin has stopped waiting for a till and the till has not come back since. */
export const isGivenUp = ({ comparedWith, isPaperDue, paperReadIn }: AwaitedTill): boolean =>
  comparedWith === undefined && (isPaperDue === true || paperReadIn !== undefined)

/** The tills that need to be started. A hosted terminal is listed under its host, since it cannot be started on its own. */
export function awaitedTills(all: readonly AwaitedTill[], clusterId: string) {
  const hostOf = (till: AwaitedTill) => all.find(({ terminalId }) => terminalId === till.hostedBy) ?? till
  const hosts = new Set(all.filter(till => isAwaited(till, clusterId)).map(hostOf))
  return all.filter(till => hosts.has(till)).map(({ terminalId, name }) => ({ terminalId, name }))
}

/** `Foyer (T02)`, or `T02` if the till has no name. */
export const tillName = ({ terminalId, name }: Pick<AwaitedTill, 'terminalId' | 'name'>) =>
  name === terminalId ? terminalId : `${name} (${terminalId})`
