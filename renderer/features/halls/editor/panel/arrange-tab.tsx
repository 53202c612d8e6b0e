import { Copy, FlipHorizontal2, Trash2 } from 'lucide-react'
import { type ReactNode, useMemo } from 'react'
import { turned } from '#shared/halls/edits/arrange'
import { curveAtMost, type RowShape, shapeOf, stepLimits } from '#shared/halls/edits/row-shapes'
import { Button } from '../../../../ui/button'
import { editorText } from '../../../../ui/text/later'
import { commands, type EditorCommandName, rowEdits } from '../commands'
import type { Editor } from '../use-editor'
import { CommandLine, FigureField, Group, keyCap, Lines, pressing } from './controls'

const text = editorText.arrange

const figures = {
  curve: { least: -curveAtMost, most: curveAtMost, unit: '°', steps: ['curveLess', 'curveMore'] },
  seatStep: { ...stepLimits.seat, digits: 2, steps: ['seatsCloser', 'seatsApart'] },
  rowStep: { ...stepLimits.row, digits: 2, steps: ['rowsCloser', 'rowsApart'] },
} as const

/** Controls for arranging the selected rows. */
export function ArrangeTab({ editor }: { editor: Editor }) {
  const { plan, selection, edit } = editor
  const shape = useMemo(() => shapeOf(plan, selection), [plan, selection])
  const measured = (Object.keys(figures) as (keyof RowShape)[]).filter(name => shape[name] !== undefined)
  return (
    <Arranging editor={editor}>
      {measured.map(name => {
        const { steps, ...limits } = figures[name]
        return (
          <Stepper key={name} editor={editor} label={text[name]} steps={steps}>
            <FigureField
              editor={editor}
              label={text[name]}
              labelShown={false}
              {...limits}
              value={shape[name]}
              onDone={value => edit(rowEdits[name](plan, selection, value))}
            />
          </Stepper>
        )
      })}
    </Arranging>
  )
}

/** The actions for any selection: rotate, copy, flip and remove. */
export function Arranging({ editor, children }: { editor: Editor; children?: ReactNode }) {
  const { plan, selection, edit } = editor
  return (
    <>
      <Group>
        <Stepper editor={editor} label={text.turn} steps={['turnLeft', 'turnRight']}>
          <FigureField
            editor={editor}
            label={text.turn}
            labelShown={false}
            unit="°"
            least={-360}
            most={360}
            value={0}
            onDone={degrees => edit(turned(plan, selection, degrees))}
          />
        </Stepper>
        {children}
      </Group>
      <Group>
        <Lines>
          <CommandLine editor={editor} command={commands.duplicate} icon={<Copy size={14} aria-hidden />}>
            {text.duplicate}
          </CommandLine>
          <CommandLine
            editor={editor}
            command={commands.flip}
            icon={<FlipHorizontal2 size={14} aria-hidden />}
          >
            {text.flip}
          </CommandLine>
          <CommandLine editor={editor} command={commands.remove} icon={<Trash2 size={14} aria-hidden />}>
            {text.remove}
          </CommandLine>
        </Lines>
        <p className="text-ink-faint text-meta">{text.moving}</p>
      </Group>
    </>
  )
}

function Stepper(props: {
  editor: Editor
  label: string
  steps: readonly [less: EditorCommandName, more: EditorCommandName]
  children: ReactNode
}) {
  const { editor, label, steps, children } = props
  const button = (name: EditorCommandName, sign: string, says: string) => (
    <Button
      size="tight"
      aria-label={says}
      title={says}
      keys={keyCap(commands[name].key)}
      onClick={pressing(editor, commands[name])}
      className="mt-0.5"
    >
      {sign}
    </Button>
  )
  return (
    <div className="grid grid-cols-[1fr_--spacing(16)_--spacing(13)_--spacing(11)] items-start gap-1">
      <span aria-hidden className="flex min-h-8 items-center">
        {label}
      </span>
      {children}
      {button(steps[0], '−', text.less(label))}
      {button(steps[1], '+', text.more(label))}
    </div>
  )
}
