import { Pencil, Plus, Trash2 } from 'lucide-react'
import { useEffect, useEffectEvent, useRef } from 'react'
import { folded } from '#shared/base/folded'
import { withoutZone, withZone } from '#shared/halls/edits/marks'
import type { Zone } from '#shared/halls/venue'
import { IconButton } from '../../../../ui/button'
import { count } from '../../../../ui/text'
import { editorText } from '../../../../ui/text/later'
import { commands, common, painting } from '../commands'
import { SeatIcon } from '../map/legend'
import { colourOf } from '../map/zone-colours'
import type { Editor } from '../use-editor'
import { zonesWithKeys } from '../use-keys'
import { CommandLine, EditField, Group, Line, Lines } from './controls'

const text = editorText.zones

interface ZonesProps {
  editor: Editor
  /** The seat count per zone. If omitted, each zone shows its shortcut instead. */
  seatsOf?: ReadonlyMap<string | undefined, number>
  onZone(zone: Zone, place: number): void
}

/** The plan's price zones. Each can be expanded to edit its name and colour. */
export function Zones({ editor, seatsOf, onZone }: ZonesProps) {
  const { plan, seats, isReadOnly, openZone } = editor
  const painted = common(seats, ({ seat }) => seat.zone)
  return (
    <Group title={text.title}>
      <Lines>
        {plan.zones.map((zone, place) =>
          place === openZone && !isReadOnly ? (
            <ZoneFields key={zone.zoneId} {...{ editor, zone, place }} />
          ) : (
            <div key={zone.zoneId} className="flex items-center *:first:grow">
              <Line
                icon={<SeatIcon name="seat" colour={colourOf(zone, place)} />}
                aside={seatsOf && count(seatsOf.get(zone.zoneId) ?? 0)}
                keys={!seatsOf && place < zonesWithKeys ? painting(place).key : undefined}
                isOn={seatsOf ? undefined : zone.zoneId === painted}
                onClick={() => onZone(zone, place)}
              >
                {zone.name}
              </Line>
              {!isReadOnly && (
                <IconButton
                  size="small"
                  label={text.change(zone.name)}
                  onClick={() => editor.ask('zone', () => editor.setOpenZone(place))}
                >
                  <Pencil size={13} aria-hidden />
                </IconButton>
              )}
            </div>
          ),
        )}
        {!isReadOnly && (
          <CommandLine editor={editor} command={commands.newZone} icon={<Plus size={14} aria-hidden />}>
            {text.add}
          </CommandLine>
        )}
      </Lines>
    </Group>
  )
}

function ZoneFields({ editor, zone, place }: { editor: Editor; zone: Zone; place: number }) {
  const { plan, edit, setOpenZone, mapRef } = editor
  const colourRef = useRef<HTMLInputElement>(null)
  const onColour = useEffectEvent(() =>
    edit(withZone(plan, zone.zoneId, { colour: colourRef.current?.value })),
  )
  // React's `onChange` fires for every colour that the pointer passes over; the native event fires only for the final
  // choice.
  useEffect(() => {
    const input = colourRef.current
    input?.addEventListener('change', onColour)
    return () => input?.removeEventListener('change', onColour)
  }, [])
  const isTaken = (name: string) =>
    plan.zones.some(other => other !== zone && folded(other.name) === folded(name))
  return (
    <fieldset
      aria-label={text.change(zone.name)}
      onBlur={({ currentTarget, relatedTarget }) =>
        relatedTarget && !currentTarget.contains(relatedTarget) && setOpenZone(undefined)
      }
      className="grid grid-cols-[1fr_auto_auto] items-start gap-1.5 px-1.5 py-1"
    >
      <EditField
        editor={editor}
        name="zone"
        label={text.name}
        labelShown={false}
        maxLength={60}
        value={zone.name}
        problemOf={name =>
          name === '' ? editorText.notices.noName : isTaken(name) ? editorText.notices.nameTaken : undefined
        }
        onDone={name => edit(withZone(plan, zone.zoneId, { name }))}
      />
      <input
        ref={colourRef}
        type="color"
        aria-label={text.colour}
        title={text.colour}
        defaultValue={colourOf(zone, place)}
        className="size-8 rounded-control border border-line-control p-0.5"
      />
      <IconButton
        label={text.remove}
        onClick={() => {
          mapRef.current?.focus()
          edit(withoutZone(plan, zone.zoneId))
        }}
      >
        <Trash2 size={15} aria-hidden />
      </IconButton>
    </fieldset>
  )
}
