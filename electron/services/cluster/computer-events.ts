import type { Topology, VenueComputer } from '#shared/computers/topology'
import type { Happened } from './diary'

type ComputerProblem = 'node-silent' | 'drill' | 'node-failed'

interface KnownComputer {
  name: string
  role: ReturnType<typeof roleIn>
  /** `since` is unknown for a trouble that began before the first look. */
  trouble?: { is: ComputerProblem; since?: number } | undefined
}

function roleIn({ way }: Topology, { role }: VenueComputer) {
  return role === 'voter' && way !== 'three' ? 'now-main' : (`now-${role}` as const)
}

function troubleOf({ keepsData, isOn, isInDrill, node }: VenueComputer): ComputerProblem | undefined {
  // A mere till is switched off and on as people please.
  if (!isOn) return keepsData ? 'node-silent' : undefined
  if (isInDrill) return 'drill'
  return node === 'lost' || node === 'failing' ? 'node-failed' : undefined
}

/** Writes down what changed from one look at the venue's computers to the next. */
export class ComputerChanges {
  #known = new Map<string, KnownComputer>()

  /** @param now milliseconds on a monotonic clock */
  since(topology: Topology, now: number): Happened[] {
    // A new computer has its name only once its till has started.
    const computers = topology.computers.filter(({ till }) => till !== undefined)
    if (this.#known.size === 0)
      for (const one of computers) {
        const is = troubleOf(one)
        this.#known.set(one.id, { name: one.name, role: roleIn(topology, one), trouble: is && { is } })
      }
    const gone = [...this.#known].filter(([id]) => !computers.some(one => one.id === id))
    for (const [id] of gone) this.#known.delete(id)
    const shutOut = gone.map(([, { name }]): Happened => ({ is: 'shut-out', node: name }))
    // The others do not talk to such a computer, which is no fault of theirs.
    if (topology.stop?.is === 'shut-out' || topology.stop?.is === 'clone') return shutOut
    return [...shutOut, ...computers.flatMap(one => [...this.#changesOf(topology, one, now)])]
  }

  *#changesOf(topology: Topology, computer: VenueComputer, now: number): Generator<Happened> {
    const { id, name: node, isOn } = computer
    if (!this.#known.has(id)) yield { is: 'computer-joined', node }
    const known: KnownComputer = { role: 'now-till', ...this.#known.get(id), name: node }
    this.#known.set(id, known)

    const [was, is] = [known.trouble, troubleOf(computer)]
    const isServing = computer.node === 'leads' || computer.node === 'follows'
    if (is && is !== was?.is) {
      known.trouble = { is, since: now }
      yield { is, node }
    } else if (was && !is && (was.is === 'node-silent' ? isOn : isServing)) {
      known.trouble = undefined
      const lasted = was.since !== undefined && { lastedMs: Math.round(now - was.since) }
      yield { is: was.is === 'node-failed' ? 'mended' : 'node-back', node, ...lasted }
    }

    // Votes move in several steps, and only the result is news.
    const role = roleIn(topology, computer)
    if (role === known.role || !isOn || !topology.canSell || topology.isChanging) return
    known.role = role
    yield { is: role, node }
  }
}

/**
 * Whether an event of the nodes adds to those of the computers. A till asks only the nodes with a vote, and one may miss
 * a question during an election, so the nodes do not tell who came, went or fell silent.
 */
export const addsToComputers = ({ is }: Happened, { way }: Topology): boolean =>
  is === 'leader'
    ? way === 'three'
    : !['joined', 'left', 'node-silent', 'node-pauses', 'node-back'].includes(is)
