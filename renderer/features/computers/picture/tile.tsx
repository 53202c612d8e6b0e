import { Crown, Database, Monitor, MonitorOff } from 'lucide-react'
import type { Topology, VenueComputer } from '#shared/computers/topology'
import { useTimeZone } from '../../../stores/terminal'
import type { Tone } from '../../../ui/chip'
import { classes } from '../../../ui/classes'
import { dayAndTime } from '../../../ui/dates'
import { computersText } from '../../../ui/text/later'
import { namesOf, votersOf } from '../way'
import { areLinked, holdsData } from './links'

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
  if (!isOn) return heardAt ? [text.heard(dayAndTime(heardAt, Date.now(), timeZone))] : []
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
export function Tile({ topology, computer, isChosen, onChoose }: TileProps) {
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
