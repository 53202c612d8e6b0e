import type { AgentLinks } from './network/links'
import type { OwnNode } from './node/own-node'
import type { NodeAgentDependencies } from './parts'
import { refused } from './refuse'
import {
  dataKeepersIn,
  idsIn,
  majorityIn,
  memberOf,
  type Roster,
  votersIn,
  withKeepsData,
  withStruck,
} from './rules/roster'
import { nameIn } from './rules/view'
import { isServing, leaderIn } from './rules/word'

/** An admin's decisions about the computers. Each is recorded in the roster and carried out by the leader's node agent. */
export function decisions(
  { identity, memory, sight }: NodeAgentDependencies,
  links: AgentLinks,
  node: OwnNode,
) {
  const change = (edit: (roster: Roster) => Roster) =>
    memory.commit(({ roll: roster }) => ({ roll: edit(roster) }))

  function nameOf(id: string): string {
    if (!links.belongs(id)) throw refused('unknown')
    return nameIn(memory.now.roll, id)
  }
  function expectSpare(id: string): void {
    const seen = sight()
    const [name, voters] = [nameOf(id), votersIn(seen.roll)]
    const left = voters.filter(other => other !== id && isServing(seen, other))
    if (voters.includes(id) && left.length < majorityIn(seen.roll)) throw refused('needed', name)
  }

  return {
    async setVotes({ votes, main: named }: { votes: 1 | 3; main?: string | undefined }): Promise<void> {
      const seen = sight()
      const [voters, leader] = [votersIn(seen.roll), leaderIn(seen)]
      if (!leader)
        throw refused(
          'silent',
          voters
            .filter(id => !isServing(seen, id))
            .map(id => nameIn(seen.roll, id))
            .join(', '),
        )
      const able = dataKeepersIn(seen.roll).filter(id => seen.words.has(id) || voters.includes(id))
      if (votes === 3 && able.length < 3) throw refused('too-few')
      const main = named ?? (voters.includes(identity.id) ? identity.id : leader)
      if (!seen.words.has(main)) throw refused('silent', nameOf(main))
      if (!able.includes(main)) throw refused('no-data', nameOf(main))
      await change(({ generation, ...roster }) => {
        const wish = {
          edition: generation.wish.edition + 1,
          votes,
          main,
          isChosen: dataKeepersIn(seen.roll).length >= 3,
        }
        return { ...roster, generation: { ...generation, wish } }
      })
    },

    async setKeepsData({ id, keepsData }: { id: string; keepsData: boolean }): Promise<void> {
      if (keepsData) nameOf(id)
      else expectSpare(id)
      await change(roster => withKeepsData(roster, id, keepsData))
    },

    /** A stolen computer's access is revoked even if sales cannot continue without that computer. */
    async strike({ id, isStolen }: { id: string; isStolen: boolean }): Promise<void> {
      if (id === identity.id) throw refused('itself')
      if (isStolen) nameOf(id)
      else expectSpare(id)
      await change(roster => withStruck(roster, id))
    },

    async drill(id: string): Promise<void> {
      expectSpare(id)
      if (!isServing(sight(), id))
        throw refused(memberOf(memory.now.roll, id) ? 'silent' : 'no-data', nameOf(id))
      if (id === identity.id) await node.drill()
      else links.all.get(id)?.send({ is: 'drill' })
    },

    /** Restarts the node with a quota that fits its data. If the node is the only voter, sales pause until it is back. */
    async restartNode(id: string): Promise<void> {
      if (id === identity.id) await node.restart()
      else links.all.get(id)?.send({ is: 'restart' })
    },

    sellHere(): void {
      node.vouch()
      links.tellAll({ is: 'sell-here' })
    },

    async lookAt(host: string): Promise<void> {
      const others = idsIn(memory.now.roll).filter(id => id !== identity.id)
      const found = await Promise.all(others.map(id => links.call(id, host)))
      if (!found.includes(true)) throw refused('silent', host)
    },
  }
}
