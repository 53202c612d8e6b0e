import type { Topology, VenueComputer } from '#shared/computers/topology'
import type { Happened } from './diary'

type ComputerProblem = 'node-silent' | 'drill' | 'node-failed'

interface KnownComputer {
  name: string
  role: ReturnType<typeof roleIn>
  /** `since` is unknown for a problem that began before the first sample. */
  trouble?: { is: ComputerProblem; since?: number } | undefined
}

function roleIn({ way }: Topology, { role }: VenueComputer) {
  return role === 'voter' && way !== 'three' ? 'now-main' : (`now-${role}` as const)
}

function troubleOf({ keepsData, isOn, isInDrill, node }: VenueComputer): ComputerProblem | undefined {
  // It is fine to switch a till on and off if it stores no cluster data.
  if (!isOn) return keepsData ? 'node-silent' : undefined
  if (isInDrill) return 'drill'
  return node === 'lost' || node === 'failing' ? 'node-failed' : undefined
}

/** Records the changes between consecutive samples of the venue's computers. */
export class ComputerChanges {
  #known = new Map<string, KnownComputer>()

  /** @param now milliseconds on a monotonic clock */
  since(topology: Topology, now: number): Happened[] {
    // A new computer has no name until its till has started.
    const computers = topology.computers.filter(({ till }) => till !== undefined)
    if (this.#known.size === 0)
      for (const one of computers) {
        const is = troubleOf(one)
        this.#known.set(one.id, { name: one.name, role: roleIn(topology, one), trouble: is && { is } })
      }
    const gone = [...this.#known].filter(([id]) => !computers.some(one => one.id === id))
    for (const [id] of gone) this.#known.delete(id)
    const shutOut = gone.map(([, { name }]): Happened => ({ is: 'shut-out', node: name }))
    // The other computers refuse to talk to a revoked or cloned computer, so it must not report them as faulty.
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

    // Voting roles change in several steps, and only the final result is reported.
    const role = roleIn(topology, computer)
    if (role === known.role || !isOn || !topology.canSell || topology.isChanging) return
    known.role = role
    yield { is: role, node }
  }
}

/**
 * Whether a node event adds anything to the computer events. A till polls only the voting nodes, and a node can miss a
 * poll during an election. Node events therefore do not reliably show which nodes joined, left or became unreachable.
 */
export const addsToComputers = ({ is }: Happened, { way }: Topology): boolean =>
  is === 'leader'
    ? way === 'three'
    : !['joined', 'left', 'node-silent', 'node-pauses', 'node-back'].includes(is)
