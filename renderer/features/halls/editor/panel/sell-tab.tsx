import type { ReactNode } from 'react'
import { marked, withRestrictedView } from '#shared/halls/edits/marks'
import type { PlanSeat } from '#shared/halls/plan'
import { holdKinds } from '#shared/halls/venue'
import { Kbd } from '../../../../ui/kbd'
import { Select } from '../../../../ui/select'
import { planText } from '../../../../ui/text'
import { editorText } from '../../../../ui/text/later'
import { commands, common, grades, painting } from '../commands'
import { SeatIcon } from '../map/legend'
import type { Editor } from '../use-editor'
import { CommandLine, EditField, Group, Lines, pressing } from './controls'
import { Zones } from './zones'

const text = editorText.sell

/** How the selected seats are sold: their zone, kind, hold and grade. */
export function SellTab({ editor }: { editor: Editor }) {
  const { plan, selection, seats, edit } = editor
  const all = (test: (seat: PlanSeat) => unknown) => seats.every(({ seat }) => test(seat))
  const isRestricted = all(seat => seat.kind === 'restricted-view')
  const choices = <T extends string>(value: string | undefined, options: { value: T; label: string }[]) => ({
    value: value ?? mixed,
    options: value === undefined ? [{ value: mixed, label: text.mixed }, ...options] : options,
  })
  return (
    <>
      <Zones editor={editor} onZone={(_, place) => pressing(editor, painting(place))()} />
      <Group title={text.kind}>
        <Lines>
          <CommandLine
            editor={editor}
            command={commands.ordinary}
            icon={<SeatIcon name="seat" />}
            isOn={all(seat => seat.kind === 'seat')}
          >
            {planText.kinds.seat}
          </CommandLine>
          <CommandLine
            editor={editor}
            command={commands.wheelchair}
            icon={<SeatIcon name="wheelchair" />}
            isOn={all(seat => seat.kind === 'wheelchair' || seat.kind === 'companion')}
          >
            {seats.length === 1
              ? planText.kinds[seats[0]?.seat.kind === 'companion' ? 'companion' : 'wheelchair']
              : text.pair}
          </CommandLine>
          <CommandLine editor={editor} command={commands.instead} icon={<SeatIcon name="wheelchair" />}>
            {text.instead}
          </CommandLine>
          <CommandLine
            editor={editor}
            command={commands.restricted}
            icon={<SeatIcon name="restricted-view" />}
            isOn={isRestricted}
          >
            {planText.kinds['restricted-view']}
          </CommandLine>
          {isRestricted && (
            <div className="px-1.5 py-1">
              <EditField
                editor={editor}
                name="viewNote"
                label={text.reason}
                labelShown={false}
                placeholder={text.reason}
                maxLength={80}
                value={common(seats, ({ seat }) => seat.viewNote) ?? ''}
                onDone={note => edit(withRestrictedView(plan, selection, note))}
              />
            </div>
          )}
          <CommandLine
            editor={editor}
            command={commands.removable}
            icon={<SeatIcon name="removable" />}
            isOn={all(seat => seat.isRemovable)}
          >
            {editorText.marks.removable}
          </CommandLine>
        </Lines>
      </Group>
      <Group>
        <Keyed label={text.hold} keys={commands.hold.key}>
          <Select
            label={text.hold}
            labelShown={false}
            size="small"
            {...choices(
              common(seats, ({ seat }) => seat.heldFor ?? ''),
              [
                { value: '', label: text.notHeld },
                ...holdKinds.map(value => ({ value, label: planText.holds[value] })),
              ],
            )}
            onValue={value =>
              edit(marked(plan, selection, { heldFor: holdKinds.find(kind => kind === value) }))
            }
          />
        </Keyed>
        <Keyed label={text.grade} keys={commands.grade.key}>
          <Select
            label={text.grade}
            labelShown={false}
            size="small"
            {...choices(
              common(seats, ({ seat }) => String(seat.grade ?? '')),
              [
                { value: '', label: text.noGrade },
                ...grades.map(grade => ({ value: String(grade), label: text.gradeOf(grade) })),
              ],
            )}
            onValue={value => edit(marked(plan, selection, { grade: Number(value) || undefined }))}
          />
        </Keyed>
      </Group>
    </>
  )
}

/** The placeholder value for a field when the selected seats have different values. */
const mixed = 'mixed'

/** A field with a shortcut that cycles through its options. */
function Keyed({ label, keys, children }: { label: string; keys: string; children: ReactNode }) {
  return (
    <div className="grid grid-cols-[1fr_--spacing(37)_auto] items-center gap-2">
      <span aria-hidden>{label}</span>
      {children}
      <Kbd>{keys}</Kbd>
    </div>
  )
}
