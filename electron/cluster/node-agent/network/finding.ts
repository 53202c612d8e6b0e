import { lookup } from 'node:dns/promises'
import type { NodeAgentDependencies } from '../parts'
import { entryOf, idsIn } from '../rules/roster'
import { openBeacon } from './beacon'
import type { AgentLinks } from './links'

/** Looks for the computers that this computer has no link to. */
export function findOthers({ identity, memory, log }: NodeAgentDependencies, links: AgentLinks) {
  const calling = new Set<string>()
  let sendBeacon: (() => void) | undefined
  const missing = () =>
    links.belongs(identity.id)
      ? idsIn(memory.now.roll).filter(id => id !== identity.id && !links.all.has(id))
      : []

  async function call(id: string, address: string | undefined): Promise<void> {
    const key = `${id} ${address}`
    if (!address || calling.has(key) || links.all.has(id) || !links.belongs(id)) return
    calling.add(key)
    await links.call(id, address).finally(() => calling.delete(key))
  }

  return {
    missing,
    /** Tries three addresses for each computer: its last known address, the one that the others use, and its beacon's source. */
    byAddress(): void {
      const { roll: roster, lastHeard } = memory.now
      if (roster.isOnNetwork) sendBeacon ??= openBeacon({ id: identity.id, runId: links.runId, log }, call)
      sendBeacon?.()
      for (const id of missing()) {
        void call(id, lastHeard[id]?.address)
        for (const { word } of links.all.values()) void call(id, word?.reaches[id])
      }
    },
    /** Resolve one name at a time, because each lookup occupies one of the few threads that also write files. */
    async byName(): Promise<void> {
      const { roll: roster } = memory.now
      for (const id of roster.isOnNetwork ? missing() : []) {
        const { host } = entryOf(roster, id)
        for (const name of [host, `${host.split('.')[0]}.local`])
          await call(id, (await lookup(name, 4).catch(() => undefined))?.address)
      }
    },
  }
}
