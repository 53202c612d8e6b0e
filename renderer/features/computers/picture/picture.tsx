import { Crown, Database, Monitor, MonitorOff } from 'lucide-react'
import type { Topology, VenueComputer } from '#shared/computers/topology'
import { useTimeZone } from '../../../stores/terminal'
import type { Tone } from '../../../ui/chip'
import { classes } from '../../../ui/classes'
import { dayAndTime, venueNow } from '../../../ui/dates'
import { computersText } from '../../../ui/text/later'
import { namesOf, votersOf } from '../way'
import { archesOver, areLinked, holdsData, type TopologyLink, wiresBetween } from './links'

const text = computersText

const looks: Record<Tone, { box: string; disc: string; ink: string }> = {
  accent: { box: 'border-accent-line', disc: 'bg-accent-fill text-on-accent', ink: 'text-accent' },
  ok: { box: 'border-line', disc: 'bg-ok-soft text-ok', ink: 'text-ok' },
  warn: { box: 'border-warn-line', disc: 'bg-warn-soft text-warn', ink: 'text-warn' },
  danger: { box: 'border-danger-line border-dashed', disc: 'bg-danger-soft text-danger', ink: 'text-danger' },
  neutral: { box: 'border-line-strong border-dashed', disc: 'bg-hover text-ink-soft', ink: 'text-ink-soft' },
}

/** During sales, even a healthy node is often a few changes behind. */
const farBehind = 100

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

function stateOf({ isOn, role, node, behind = 0 }: VenueComputer): { tone: Tone; says: string } {
  if (!isOn) return { tone: role === 'till' ? 'neutral' : 'danger', says: text.silent }
  if (!node) return { tone: 'ok', says: text.on }
  const says = text.node[node]
  if (node === 'leads') return { tone: 'accent', says }
  if (node === 'follows')
    return { tone: behind < farBehind ? 'ok' : 'warn', says: behind > 0 ? text.behind(behind) : says }
  return { tone: node === 'failing' || node === 'lost' ? 'danger' : 'warn', says }
}

function roleOf(topology: Topology, { role, keepsData }: VenueComputer): string {
  if (role === 'voter' && votersOf(topology).length === 1) return text.roles.main
  return text.roles[role === 'till' && keepsData ? 'spare' : role]
}

function iconOf(computer: VenueComputer) {
  if (!computer.isOn) return MonitorOff
  if (computer.node === 'leads') return Crown
  return holdsData(computer) ? Database : Monitor
}

function notesOn(topology: Topology, computer: VenueComputer, timeZone: string): string[] {
  const { isOn, heardAt, node, behind } = computer
  if (!isOn) return heardAt ? [text.heard(dayAndTime(heardAt, venueNow(), timeZone))] : []
  if (!holdsData(computer)) return []
  const cut = topology.computers.filter(
    other => other !== computer && other.isOn && holdsData(other) && !areLinked(computer, other),
  )
  return [
    ...(node === 'copying' && behind ? [text.behind(behind)] : []),
    ...(cut.length > 0 ? [text.noLink(namesOf(cut))] : []),
  ]
}

interface TileProps {
  topology: Topology
  computer: VenueComputer
  isChosen: boolean
  onChoose: ((id: string) => void) | undefined
}

/** Shows a computer's till, role and node status. */
function Tile({ topology, computer, isChosen, onChoose }: TileProps) {
  const { id, name, till, isThis } = computer
  const timeZone = useTimeZone()
  const { tone, says } = stateOf(computer)
  const { box, disc, ink } = looks[tone]
  const Icon = iconOf(computer)
  const about = [till && !name.includes(till) && till, roleOf(topology, computer), isThis && text.isThis]
  return (
    <div
      className={classes(
        '@container relative w-full max-w-60 rounded-card border bg-surface shadow-raised transition-colors',
        box,
        isChosen && 'ring-2 ring-accent-fill',
        onChoose && 'hover:border-accent-fill',
      )}
    >
      <div className="flex @min-[11rem]:flex-row flex-col gap-x-2.5 gap-y-1 p-2.5">
        <span
          className={classes('grid size-9 shrink-0 place-items-center rounded-full transition-colors', disc)}
        >
          <Icon size={18} aria-hidden />
        </span>
        <div className="min-w-0 break-words">
          <p dir="auto" className="text-panel">
            {name}
          </p>
          <p className="text-ink-soft text-meta">{about.filter(Boolean).join(' · ')}</p>
          <p className={classes('mt-1 text-label', ink)}>{says}</p>
          {notesOn(topology, computer, timeZone).map(note => (
            <p key={note} className="text-ink-soft text-meta">
              {note}
            </p>
          ))}
        </div>
      </div>
      {onChoose && (
        <button
          type="button"
          aria-label={name}
          aria-pressed={isChosen}
          className="absolute inset-0 rounded-card"
          onClick={() => onChoose(id)}
        />
      )}
    </div>
  )
}
