import { ImageUp, Trash2 } from 'lucide-react'
import { withArea, withFixture } from '#shared/halls/edits/areas'
import { resized, sizeOf } from '#shared/halls/edits/arrange'
import { edge } from '#shared/halls/edits/geometry'
import { boxOf, type PlanShape } from '#shared/halls/edits/selection'
import { editorText as text } from '../../../../ui/text/later'
import { commands } from '../commands'
import type { Editor } from '../use-editor'
import { Arranging } from './arrange-tab'
import { CommandLine, EditField, FigureField, Group, Lines, Pair } from './controls'
import { Heading } from './heading'
import { AreaFields } from './section-tab'

/** The selected stages, standing areas, doors and aisles. */
export function ShapesPanel({ editor }: { editor: Editor }) {
  const { shapes } = editor
  const only = shapes.length === 1 ? shapes[0] : undefined
  return (
    <>
      <Heading title={only ? text.shapes[only.kind] : text.selected.shapes(shapes.length)} />
      {only && <ShapeFields key={only.id} editor={editor} shape={only} />}
      <Arranging editor={editor} />
    </>
  )
}

function ShapeFields({ editor, shape }: { editor: Editor; shape: PlanShape }) {
  const { plan, selection, edit } = editor
  const area = plan.standing.find(({ areaId }) => areaId === shape.id)
  const size = sizeOf(boxOf(plan, selection))
  return (
    <Group>
      {area ? (
        <>
          <AreaFields editor={editor} area={area} />
          <CapacityField
            editor={editor}
            value={area.capacity}
            onDone={capacity => edit(withArea(plan, area.areaId, { capacity }))}
          />
        </>
      ) : (
        <EditField
          editor={editor}
          name="name"
          label={text.shape.label}
          maxLength={40}
          value={shape.name}
          onDone={label => edit(withFixture(plan, shape.id, { label }))}
        />
      )}
      <Pair>
        {(['width', 'height'] as const).map(
          side => size[side] > 0 && <SizeField key={side} editor={editor} side={side} value={size[side]} />,
        )}
      </Pair>
    </Group>
  )
}

export function CapacityField(props: { editor: Editor; value: number; onDone(capacity: number): void }) {
  return <FigureField {...props} label={text.shape.capacity} least={1} most={1_000_000} />
}

function SizeField({ editor, side, value }: { editor: Editor; side: 'width' | 'height'; value: number }) {
  const { plan, selection, edit } = editor
  return (
    <FigureField
      editor={editor}
      label={text.shape[side]}
      digits={1}
      least={0.5}
      most={edge}
      value={value}
      onDone={size => edit(resized(plan, selection, { [side]: size }))}
    />
  )
}

/** The panel for the plan's background image. */
export function PicturePanel({ editor, width }: { editor: Editor; width: number }) {
  return (
    <>
      <Heading title={text.picture.title}>
        <p className="text-ink-soft text-meta">{text.picture.body}</p>
      </Heading>
      <Group>
        <SizeField editor={editor} side="width" value={width} />
      </Group>
      <Group>
        <Lines>
          <CommandLine editor={editor} command={commands.picture} icon={<ImageUp size={14} aria-hidden />}>
            {text.picture.replace}
          </CommandLine>
          <CommandLine editor={editor} command={commands.remove} icon={<Trash2 size={14} aria-hidden />}>
            {text.arrange.remove}
          </CommandLine>
        </Lines>
      </Group>
    </>
  )
}
