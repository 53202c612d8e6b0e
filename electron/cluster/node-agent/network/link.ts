import { randomUUID } from 'node:crypto'
import { connect, type Socket } from 'node:net'
import { z } from 'zod'
import { linesOf, sendLine } from '../../../platform/processes/lines'
import type { NodeAgentDependencies } from '../parts'
import { entryOf } from '../rules/roster'
import { type AgentReport, word } from '../rules/word'
import { type AgentHandshake, type AgentRoute, type AgentRun, knock, type Met, way } from './door'

/** A computer that sends nothing for this long is off, asleep or at a different address. */
export const silenceMs = 3_000

const message = z.discriminatedUnion('is', [
  z.object({ is: z.literal('word'), word }),
  way.extend({ is: z.literal('call-back'), ticket: z.string() }),
  z.object({ is: z.enum(['sell-here', 'drill', 'restart']) }),
])
export type AgentMessage = z.infer<typeof message>

/**
 * The persistent connection to one other computer, with the tunnels that carry etcd's traffic. The side that opened the
 * link also opens every tunnel, so the tunnels work even if a firewall blocks the other direction. They close when the
 * link does.
 */
export class Link {
  readonly address: string
  /** Whether both sides run on the same machine. If so, each reaches the other's node without a tunnel. */
  readonly isLocal: boolean
  readonly startedAt: number
  word: AgentReport | undefined
  heardAt = performance.now()
  readonly #tunnels = new Set<Socket>()
  readonly #awaited = new Map<string, Socket>()

  constructor(
    private readonly dependencies: NodeAgentDependencies & Pick<AgentRun, 'runId'>,
    private readonly met: Met,
    readonly run: AgentRun,
    readonly isOutgoing: boolean,
  ) {
    this.address = met.socket.remoteAddress ?? ''
    this.isLocal = this.address.startsWith('127.') || this.address === met.socket.localAddress
    this.startedAt = performance.now() - run.upMs
  }

  /** Resolves when the link closes. Unknown messages from a later release are ignored. */
  async listen(onMessage: (message: AgentMessage) => void): Promise<void> {
    for await (const line of linesOf(this.met.socket, silenceMs)) {
      this.heardAt = performance.now()
      const { data } = message.safeParse(line)
      if (data?.is === 'call-back') this.#callBack(data)
      else if (data) onMessage(data)
    }
    this.close()
  }

  send(message: AgentMessage): void {
    sendLine(this.met.socket, message)
  }

  /** Tunnels a local connection to the other computer's node. */
  carry(near: Socket, side: AgentRoute['side']): void {
    const { token } = this.dependencies.memory.now.roll.generation
    this.#keep(near)
    if (this.isOutgoing)
      return void this.#dig(near, { is: 'tunnel', side, token, runId: this.dependencies.runId })
    const ticket = randomUUID()
    this.#awaited.set(ticket, near)
    this.send({ is: 'call-back', side, token, ticket })
    setTimeout(() => this.#awaited.delete(ticket) && near.destroy(), silenceMs)
  }

  /** Accepts a tunnel that the other computer has opened. */
  accept(far: Socket, opening: Extract<AgentHandshake, { is: 'tunnel' | 'called-back' }>): void {
    const near = opening.is === 'tunnel' ? this.#toOwnNode(opening) : this.#awaited.get(opening.ticket)
    if (opening.is === 'called-back') this.#awaited.delete(opening.ticket)
    this.#join(near, far)
  }

  cutTunnels(): void {
    for (const socket of this.#tunnels) socket.destroy()
  }

  close(): void {
    this.met.socket.destroy()
    this.cutTunnels()
  }

  /** Call back even if there is no local node, so that the other side learns immediately that there is none. */
  #callBack({ ticket, ...way }: AgentRoute & { ticket: string }): void {
    void this.#dig(this.#toOwnNode(way), { is: 'called-back', ticket, runId: this.dependencies.runId })
  }

  #toOwnNode({ side, token }: AgentRoute): Socket | undefined {
    const { roll: roster } = this.dependencies.memory.now
    if (token !== roster.generation.token) return undefined
    const port = entryOf(roster, this.dependencies.identity.id).ports[side]
    return this.#keep(connect({ host: '127.0.0.1', port, noDelay: true }))
  }

  async #dig(near: Socket | undefined, opening: AgentHandshake): Promise<void> {
    const { door } = entryOf(this.dependencies.memory.now.roll, this.met.id).ports
    const far = await knock(this.dependencies.identity, this.address, door).catch(() => undefined)
    if (far?.id !== this.met.id) {
      far?.socket.destroy()
      return void near?.destroy()
    }
    sendLine(far.socket, opening)
    this.#join(near, far.socket)
  }

  #join(near: Socket | undefined, far: Socket): void {
    this.#keep(far)
    if (!near || near.destroyed) return void far.destroySoon()
    near.once('close', () => far.destroySoon())
    far.once('close', () => near.destroySoon())
    near.pipe(far).pipe(near)
  }

  #keep(socket: Socket): Socket {
    this.#tunnels.add(socket)
    return socket.on('error', () => {}).once('close', () => this.#tunnels.delete(socket))
  }
}
