import type { Topology, VenueComputer } from '#shared/computers/topology'
import { archesOver, holdsData, type TopologyLink, wiresBetween } from './links'
import { Tile } from './tile'

interface PictureProps {
  topology: Topology
  chosenId?: string | undefined
  /** If omitted, the diagram is not interactive. */
  onChoose?: ((id: string) => void) | undefined
}

/** Draws the computers that store data in one row, the other tills below them, and the links between them. */
export function Picture({ topology, chosenId, onChoose }: PictureProps) {
  const holders = topology.computers.filter(holdsData)
  const tills = topology.computers.filter(computer => !holdsData(computer))
  const row = (computers: VenueComputer[]) => (
    <ul className="grid auto-cols-[minmax(--spacing(32),1fr)] grid-flow-col">
      {computers.map(computer => (
        <li key={computer.id} aria-label={computer.name} className="flex justify-center px-1.5">
          <Tile {...{ topology, computer, onChoose }} isChosen={computer.id === chosenId} />
        </li>
      ))}
    </ul>
  )
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
    <div tabIndex={0} className="overflow-x-auto bg-sunken">
      <div className="min-w-min px-1.5 py-3">
        {holders.length > 1 && <Wires wires={archesOver(holders)} />}
        {row(holders)}
        {tills.length > 0 && (
          <>
            <Wires wires={wiresBetween(holders, tills)} />
            {row(tills)}
          </>
        )}
      </div>
    </div>
  )
}

const strokes: Record<TopologyLink['state'], string> = {
  feeds: 'stroke-accent-line',
  up: 'stroke-line-strong',
  down: 'stroke-danger-fill opacity-60 [stroke-dasharray:3_7]',
}

/** Draws the links. The tiles also describe any missing link in text. */
function Wires({ wires }: { wires: TopologyLink[] }) {
  return (
    <svg
      aria-hidden
      viewBox="0 0 100 100"
      preserveAspectRatio="none"
      fill="none"
      strokeLinecap="round"
      className="block h-10 w-full"
    >
      {wires.map(({ id, path, state }) => (
        <g key={id}>
          <path d={path} vectorEffect="non-scaling-stroke" strokeWidth={2} className={strokes[state]} />
          {state === 'feeds' && (
            <path
              d={path}
              vectorEffect="non-scaling-stroke"
              strokeWidth={5}
              strokeDasharray="0 32"
              className="stroke-accent-fill motion-safe:animate-flow"
            />
          )}
        </g>
      ))}
    </svg>
  )
}
