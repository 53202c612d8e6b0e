import { randomUUID } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import { z } from 'zod'
import { readLine, sendLine } from '../../../platform/processes/lines'
import type { NodeAgentDependencies } from '../parts'
import { entryOf, idsIn, merged, withStruck } from '../rules/roster'
import { nameIn } from '../rules/view'
import { type AgentReport, furthestOfBoth } from '../rules/word'
import { type AgentHandshake, type AgentRun, knock, type Met, run } from './door'
import { type AgentMessage, Link, silenceMs } from './link'

const reply = z.discriminatedUnion('is', [
  run.extend({ is: z.literal('link') }),
  z.object({ is: z.enum(['struck', 'clone']) }),
])

/** A clone keeps reconnecting, so it is repeatedly told that it is a clone for as long as the original is running. */
const cloneForMs = 10_000

export type AgentLinks = ReturnType<typeof keepLinks>

/** Maintains one link to each other computer in the roster, and stores their messages in this computer's `memory`. */
export function keepLinks(
  parts: NodeAgentDependencies,
  on: { change(): void; order(order: 'sell-here' | 'drill' | 'restart'): void },
) {
  const { identity, memory, log } = parts
  const links = new Map<string, Link>()
  const runId = randomUUID()
  const hello = () => ({ is: 'link', runId, upMs: performance.now() }) satisfies AgentHandshake
  const belongs = (id: string) => idsIn(memory.now.roll).includes(id)
  let isCloneUntil = 0

  function hear(id: string, link: Link, word: AgentReport): void {
    const { roll: own, reached, lastHeard } = memory.now
    if (word.roll.houseId !== own.houseId) return
    const roster = merged(own, word.roll)
    link.word = word
    memory.set({
      roll: roster,
      reached: furthestOfBoth(roster, reached, word.reached),
      lastHeard: { ...lastHeard, [id]: { address: link.address, at: new Date().toISOString() } },
    })
    on.change()
  }

  async function use(met: Met, run: AgentRun, isOutgoing: boolean): Promise<void> {
    const { id } = met
    const known = links.get(id)
    // If two computers connect to each other at the same time, both keep the connection from the computer with the lower
    // id.
    const isSecond =
      known?.run.runId === run.runId && known.isOutgoing !== isOutgoing && isOutgoing !== identity.id < id
    if (isSecond || !belongs(id)) return void met.socket.destroy()
    const link = new Link({ ...parts, runId }, met, run, isOutgoing)
    link.word = known?.run.runId === run.runId ? known.word : undefined
    known?.close()
    links.set(id, link)
    const name = nameIn(memory.now.roll, id)
    log.info({ 'event.action': 'computer-linked', 'server.address': link.address }, `${name} is reachable`)
    on.change()
    await link.listen(message => {
      if (links.get(id) !== link) return
      if (message.is === 'word') hear(id, link, message.word)
      else if (message.is !== 'call-back') on.order(message.is)
    })
    if (links.get(id) !== link) return
    links.delete(id)
    log.info({ 'event.action': 'computer-silent' }, `${name} is no longer reachable`)
    on.change()
    await memory.save().catch(() => {})
  }

  /** If two processes share a key, the newer one is the clone. After an ordinary restart, the older one no longer responds. */
  async function isClone(id: string, { runId, upMs }: AgentRun): Promise<boolean> {
    const startedAt = performance.now() - upMs
    if (id === identity.id) return startedAt > 0
    const known = links.get(id)
    if (!known || known.run.runId === runId || known.startedAt > startedAt) return false
    for (const askedAt = performance.now(); links.get(id) === known; await pause(50))
      if (known.heardAt > askedAt) return true
    return false
  }

  memory.onRoll(before => {
    const isAnother = before.generation.token !== memory.now.roll.generation.token
    for (const [id, link] of links) {
      if (!belongs(id) || !belongs(identity.id)) link.close()
      else if (isAnother) link.cutTunnels()
    }
  })

  return {
    runId,
    belongs,
    all: links as ReadonlyMap<string, Link>,
    isClone: () => performance.now() < isCloneUntil,
    tellAll(message: AgentMessage): void {
      for (const link of links.values()) link.send(message)
    },

    /** @returns whether the computer with this id is at this address */
    async call(id: string, host: string): Promise<boolean> {
      const met = await knock(identity, host, entryOf(memory.now.roll, id).ports.door).catch(() => undefined)
      if (met?.id !== id || links.has(id)) {
        met?.socket.destroy()
        return met?.id === id
      }
      sendLine(met.socket, hello())
      const { data } = reply.safeParse(await readLine(met.socket, 2 * silenceMs).catch(() => undefined))
      if (data?.is === 'link') void use(met, data, true)
      else met.socket.destroy()
      if (data?.is === 'clone') isCloneUntil = performance.now() + cloneForMs
      if (data?.is === 'struck' && belongs(id)) memory.set({ roll: withStruck(memory.now.roll, identity.id) })
      return data !== undefined
    },

    async answer(met: Met, opening: Exclude<AgentHandshake, { is: 'join' }>): Promise<void> {
      const { id, socket } = met
      const link = links.get(id)
      if (opening.is !== 'link') {
        if (link?.run.runId === opening.runId) return link.accept(socket, opening)
      } else if (!belongs(id)) {
        if (memory.now.roll.struck.includes(id)) sendLine(socket, { is: 'struck' })
      } else if (await isClone(id, opening)) sendLine(socket, { is: 'clone' })
      else if (id !== identity.id && belongs(identity.id)) {
        sendLine(socket, hello())
        return use(met, opening, false)
      }
      socket.destroySoon()
    },
  }
}
