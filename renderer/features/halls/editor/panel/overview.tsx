import { useMemo } from 'react'
import {
  type PlanSelection,
  seatsWhere,
  shapesOf,
  wholeSections,
  wholeShape,
} from '#shared/halls/edits/selection'
import { seatCountOf } from '#shared/halls/plan'
import { Kbd } from '../../../../ui/kbd'
import { count, planText } from '../../../../ui/text'
import { editorText as text } from '../../../../ui/text/later'
import { hasMark, markNames, marks, SeatIcon, tallyOf } from '../map/legend'
import type { Editor } from '../use-editor'
import { Group, Line, Lines } from './controls'
import { Heading, titleOf } from './heading'
import { Zones } from './zones'

/** A summary of the plan's contents. Clicking a line selects those items. */
export function Overview({ editor }: { editor: Editor }) {
  const { plan, seats, isReadOnly } = editor
  const tally = useMemo(() => tallyOf(plan), [plan])
  const show = (selection: PlanSelection) => {
    editor.select(selection)
    editor.mapRef.current?.reveal(selection)
    editor.mapRef.current?.focus()
  }
  const used = marks.filter(mark => tally.marks[mark] > 0)
  const shapes = shapesOf(plan).filter(({ kind }) => kind !== 'table')
  const isEmpty = plan.sections.length + shapes.length === 0
  return (
    <>
      <Heading title={titleOf(seats) || (isEmpty ? text.empty.title : text.overview.title)}>
        {!isReadOnly && (
          <p className="text-ink-soft text-meta">{isEmpty ? text.empty.body : text.overview.body}</p>
        )}
      </Heading>
      {!isEmpty && (
        <Group title={text.overview.parts}>
          <Lines>
            {plan.sections.map(section => (
              <Line
                key={section.areaId}
                aside={count(seatCountOf(section))}
                onClick={() => show(wholeSections(plan, [section]))}
              >
                {[section.name, planText.level(section.level ?? '')].filter(Boolean).join(' · ')}
              </Line>
            ))}
            {shapes.map(shape => {
              const capacity = plan.standing.find(({ areaId }) => areaId === shape.id)?.capacity
              return (
                <Line
                  key={shape.id}
                  aside={capacity ? count(capacity) : undefined}
                  onClick={() => show(wholeShape(plan, shape))}
                >
                  {shape.name || text.shapes[shape.kind]}
                </Line>
              )
            })}
          </Lines>
        </Group>
      )}
      <Zones
        editor={editor}
        seatsOf={tally.zones}
        onZone={({ zoneId }) => show(seatsWhere(plan, seat => seat.zone === zoneId))}
      />
      {used.length > 0 && (
        <Group title={text.overview.marked}>
          <Lines>
            {used.map(mark => (
              <Line
                key={mark}
                icon={<SeatIcon name={mark} />}
                aside={count(tally.marks[mark])}
                onClick={() => show(seatsWhere(plan, seat => hasMark(seat, mark)))}
              >
                {markNames[mark]}
              </Line>
            ))}
          </Lines>
        </Group>
      )}
      {!isReadOnly && (
        <Group title={text.overview.how}>
          <dl className="grid grid-cols-[1fr_auto] items-center gap-x-2 gap-y-1.5 text-ink-soft text-meta">
            {text.overview.hints.map(([does, keys]) => (
              <div key={does} className="contents">
                <dt>{does}</dt>
                <dd className="text-right">
                  <Kbd>{keys}</Kbd>
                </dd>
              </div>
            ))}
          </dl>
        </Group>
      )}
    </>
  )
}
