import type { EventChoices } from '#shared/events/make-events'
import { Chip } from '../../ui/chip'
import { eventsText } from '../../ui/text/later'
import type { EventDraft, SellsDraft } from './draft'
import { zonesOf } from './on-plan'

const text = eventsText.tickets

export interface SellsChipsProps {
  label: string
  sells: SellsDraft | undefined
  draft: EventDraft
  choices: EventChoices
  disabled: boolean
  problem?: string | undefined
  onSells(sells: SellsDraft | undefined): void
}

/** Selects the places that a ticket covers: one standing area, or seating zones. */
export function SellsChips({ label, sells, draft, choices, disabled, problem, onSells }: SellsChipsProps) {
  const zones = new Map(zonesOf(draft, choices).map(({ zoneId, name }) => [zoneId, name]))
  for (const zone of sells?.by === 'zones' ? sells.zones : [])
    zones.set(zone, zones.get(zone) ?? (draft.plan ? text.zoneGone : text.zone(zone)))
  const toggleZone = (zone: string) => {
    const before = sells?.by === 'zones' ? sells.zones : []
    const after = before.includes(zone) ? before.filter(one => one !== zone) : [...before, zone]
    onSells(after.length === 0 ? undefined : { by: 'zones', zones: after.sort() })
  }
  return (
    <fieldset
      className="flex flex-wrap items-center gap-1.5"
      title={disabled ? text.fixed : undefined}
      disabled={disabled}
    >
      <legend className="sr-only">{label}</legend>
      <span aria-hidden className="mr-1 text-ink-soft text-meta">
        {text.sells}
      </span>
      {draft.areas.map(
        area =>
          area.kind === 'general-admission' && (
            <Chip
              key={area.areaId}
              pressed={sells?.by === 'area' && sells.areaId === area.areaId}
              onClick={() => onSells({ by: 'area', areaId: area.areaId })}
            >
              {area.name.trim() || text.unnamed}
            </Chip>
          ),
      )}
      {[...zones].map(([zone, name]) => (
        <Chip
          key={zone}
          pressed={sells?.by === 'zones' && sells.zones.includes(zone)}
          onClick={() => toggleZone(zone)}
        >
          {name}
        </Chip>
      ))}
      {problem && (
        <span role="alert" className="text-danger text-meta">
          {problem}
        </span>
      )}
    </fieldset>
  )
}
