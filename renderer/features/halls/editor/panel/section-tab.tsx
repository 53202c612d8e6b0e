import { Plus } from 'lucide-react'
import { folded } from '#shared/base/folded'
import { areasOf, movedToSection, withArea } from '#shared/halls/edits/areas'
import { marked } from '#shared/halls/edits/marks'
import type { PlanSection, StandingArea } from '#shared/halls/plan'
import { Select } from '../../../../ui/select'
import { editorText } from '../../../../ui/text/later'
import { commands, common } from '../commands'
import type { Editor } from '../use-editor'
import { CommandLine, EditField, Group, Lines, Pair } from './controls'

const text = editorText.section

/** Shows the selected seats' section, and lets the user move them to another section. */
export function SectionTab({ editor }: { editor: Editor }) {
  const { plan, selection, seats, edit } = editor
  const section = common(seats, found => found.section)
  const others = plan.sections.filter(other => other !== section)
  return (
    <>
      {section && (
        <Group title={text.whole}>
          <AreaFields editor={editor} area={section} />
        </Group>
      )}
      <Group title={text.selected}>
        <Lines>
          <CommandLine editor={editor} command={commands.newSection} icon={<Plus size={14} aria-hidden />}>
            {text.add}
          </CommandLine>
        </Lines>
        {others.length > 0 && (
          <Select
            label={text.moveTo}
            labelShown={false}
            value=""
            options={[
              { value: '', label: text.moveTo },
              ...others.map(({ areaId, name }) => ({ value: areaId, label: name })),
            ]}
            onValue={chosen => {
              const to = others.find(({ areaId }) => areaId === chosen)
              editor.mapRef.current?.focus()
              if (to) edit(movedToSection(plan, selection, to))
            }}
          />
        )}
        <EditField
          editor={editor}
          label={text.ownDoor}
          placeholder={section?.door}
          maxLength={20}
          value={common(seats, ({ seat }) => seat.door) ?? ''}
          onDone={door => edit(marked(plan, selection, { door: door || undefined }))}
        />
      </Group>
    </>
  )
}

/** The name, tier and door of a section or a standing area. */
export function AreaFields({ editor, area }: { editor: Editor; area: PlanSection | StandingArea }) {
  const { plan, edit } = editor
  const change = (fields: Parameters<typeof withArea>[2]) => edit(withArea(plan, area.areaId, fields))
  const isTaken = (name: string) =>
    areasOf(plan).some(other => other !== area && folded(other.name) === folded(name))
  return (
    <>
      <EditField
        editor={editor}
        name="name"
        label={text.name}
        maxLength={80}
        value={area.name}
        problemOf={name =>
          name === '' ? editorText.notices.noName : isTaken(name) ? editorText.notices.nameTaken : undefined
        }
        onDone={name => change({ name })}
      />
      <Pair>
        <EditField
          editor={editor}
          label={text.level}
          maxLength={40}
          value={area.level ?? ''}
          onDone={level => change({ level: level || undefined })}
        />
        <EditField
          editor={editor}
          label={text.door}
          maxLength={20}
          value={area.door ?? ''}
          onDone={door => change({ door: door || undefined })}
        />
      </Pair>
    </>
  )
}
