import { curveAtMost } from '#shared/halls/edits/row-shapes'
import { Button } from '../../../../ui/button'
import { CheckBox } from '../../../../ui/check-box'
import { Select } from '../../../../ui/select'
import { editorText as text } from '../../../../ui/text/later'
import { commands } from '../commands'
import { place, setToolOptions } from '../tools/placing'
import {
  drawnAtMost,
  nearestSection,
  newSection,
  objectTools,
  type Placing,
  sketchOf,
  type ToolOptions,
} from '../tools/tools'
import type { Editor } from '../use-editor'
import { taking } from '../use-keys'
import { CommandLine, FigureField, Group, keyCap, Lines, Pair, pressing } from './controls'
import { Heading } from './heading'
import { NumberingFields } from './labels-tab'
import { CapacityField } from './shapes-panel'

/** Instructions and options for the current tool. */
export function ToolPanel({ editor, placing }: { editor: Editor; placing: Placing }) {
  const { plan, options } = editor
  const { tool } = placing
  const set = (changed: Partial<ToolOptions>) => setToolOptions(editor, changed)
  const count = (name: keyof typeof drawnAtMost, value = options[name]) => (
    <FigureField
      editor={editor}
      label={text.options[name]}
      least={1}
      most={drawnAtMost[name]}
      value={value}
      onDone={typed => set({ [name]: typed })}
    />
  )
  const dragged = tool === 'rows' && placing.from ? sketchOf(plan, placing, options).rows : undefined
  const section = (
    <Select
      label={text.options.section}
      value={options.section}
      options={[
        { value: nearestSection, label: text.options.nearestSection },
        { value: newSection, label: text.options.newSection },
        ...plan.sections.map(({ areaId, name }) => ({ value: areaId, label: name })),
      ]}
      onValue={chosen => set({ section: chosen })}
    />
  )
  return (
    <>
      <Heading title={text.tools[tool].name}>
        <p className="text-ink-soft text-meta">{text.tools[tool].how}</p>
      </Heading>
      {tool === 'rows' && (
        <Group>
          <div className="grid grid-cols-3 items-start gap-2">
            {count('rows', dragged?.length)}
            {count('seats', dragged?.[0]?.length)}
            <FigureField
              editor={editor}
              label={text.arrange.curve}
              unit="°"
              least={-curveAtMost}
              most={curveAtMost}
              value={options.curve}
              onDone={curve => set({ curve })}
            />
          </div>
          {section}
          <NumberingFields editor={editor} onNumbering={numbering => set({ numbering })} />
          <CheckBox
            label={text.labels.skipsIAndO}
            checked={options.skipsIAndO}
            onChecked={skipsIAndO => set({ skipsIAndO })}
          />
        </Group>
      )}
      {tool === 'table' && (
        <Group>
          <Pair>
            {count('tableSeats')}
            <Select
              label={text.options.form}
              value={options.isRound ? 'round' : 'long'}
              options={(['round', 'long'] as const).map(value => ({ value, label: text.options[value] }))}
              onValue={form => set({ isRound: form === 'round' })}
            />
          </Pair>
          {section}
        </Group>
      )}
      {objectTools.includes(tool) && (
        <Group>
          <Lines>
            {objectTools.map(one => (
              <CommandLine key={one} editor={editor} command={taking(one)} isOn={one === tool}>
                {text.tools[one].name}
              </CommandLine>
            ))}
          </Lines>
        </Group>
      )}
      {tool === 'standing' && (
        <Group>
          <CapacityField editor={editor} value={options.capacity} onDone={capacity => set({ capacity })} />
        </Group>
      )}
      <div className="sticky bottom-0 mt-auto flex gap-2 border-line border-t bg-surface p-3">
        <Button
          kind="primary"
          keys="Enter"
          className="grow"
          onClick={() => {
            editor.mapRef.current?.focus()
            place(editor, { ...placing, isByKey: true })
          }}
        >
          {text.options.place}
        </Button>
        <Button keys={keyCap(commands.leave.key)} onClick={pressing(editor, commands.leave)}>
          {text.options.leave}
        </Button>
      </div>
    </>
  )
}
