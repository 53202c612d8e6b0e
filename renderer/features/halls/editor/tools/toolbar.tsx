import {
  Armchair,
  CircleDot,
  DoorOpen,
  Grip,
  Image,
  type LucideIcon,
  MousePointer2,
  Presentation,
  SeparatorVertical,
  Shapes,
  Users,
} from 'lucide-react'
import { useState } from 'react'
import { find } from '#shared/halls/edits/find'
import { pictureId } from '#shared/halls/edits/selection'
import { TextField } from '../../../../ui/field'
import { Kbd } from '../../../../ui/kbd'
import { editorText as text } from '../../../../ui/text/later'
import { commands, type EditorCommand } from '../commands'
import { keyCap, pressing } from '../panel/controls'
import type { Editor } from '../use-editor'
import { taking } from '../use-keys'
import { layUnder } from './picture'
import { type EditorTool, objectTools } from './tools'

const icons = {
  rows: Grip,
  seat: Armchair,
  table: CircleDot,
  standing: Users,
  aisle: SeparatorVertical,
  door: DoorOpen,
  stage: Presentation,
} satisfies Partial<Record<EditorTool, LucideIcon>>

/** The drawing tools, and the field for selecting by label. */
export function Toolbar({ editor, latest }: { editor: Editor; latest: () => Editor }) {
  const { placing, selection, isReadOnly } = editor
  const isAtPicture = !placing && selection.shapes.has(pictureId)
  const button = (name: string, Icon: LucideIcon, command: EditorCommand, isOn: boolean) => (
    <button
      key={name}
      type="button"
      aria-pressed={isOn}
      onClick={pressing(editor, command)}
      className="flex h-8 shrink-0 items-center gap-1.5 rounded-control px-2 narrow:px-1.5 text-ink-soft text-label hover:bg-hover hover:text-ink aria-pressed:bg-accent-soft aria-pressed:text-accent"
    >
      <Icon size={16} aria-hidden className="narrow:hidden" />
      {name}
      <Kbd>{keyCap(command.key)}</Kbd>
    </button>
  )
  return (
    <div className="flex min-h-11 shrink-0 flex-wrap items-center gap-0.5 border-line border-b bg-surface px-3 py-1">
      {!isReadOnly && (
        <>
          {button(text.select, MousePointer2, commands.leave, !placing && !isAtPicture)}
          {(Object.keys(icons) as (keyof typeof icons)[]).map(tool =>
            button(text.tools[tool].name, icons[tool], taking(tool), placing?.tool === tool),
          )}
          {button(
            text.object,
            Shapes,
            taking('pillar'),
            objectTools.some(tool => tool === placing?.tool),
          )}
          {button(text.picture.name, Image, commands.picture, isAtPicture)}
          <input
            type="file"
            accept="image/png,image/jpeg,image/webp,image/gif,image/bmp"
            hidden
            onChange={({ target }) => {
              const file = target.files?.[0]
              target.value = ''
              if (file) void layUnder(latest, file)
            }}
          />
        </>
      )}
      <FindField editor={editor} />
    </div>
  )
}

/** Updates the selection as the manager types. Enter returns the focus to the plan. */
function FindField({ editor }: { editor: Editor }) {
  const [typed, setTyped] = useState('')
  function search(value: string) {
    const found = find(editor.plan, value)
    const isFound = found.seats.size + found.shapes.size > 0
    editor.select(found)
    if (isFound) editor.mapRef.current?.reveal(found)
    return isFound
  }
  return (
    <form
      className="ml-auto w-32 max-w-67 grow"
      onSubmit={event => {
        event.preventDefault()
        if (typed.trim() === '' || search(typed)) editor.mapRef.current?.focus()
        else editor.say(text.notices.notFound(typed.trim()))
      }}
    >
      <TextField
        name="find"
        label={text.find}
        labelShown={false}
        placeholder={text.findExample}
        autoComplete="off"
        maxLength={200}
        value={typed}
        onValue={value => {
          setTyped(value)
          search(value)
        }}
        onBlur={() => setTyped('')}
        tool={
          <span className="flex pr-1.5">
            <Kbd>{commands.find.key}</Kbd>
          </span>
        }
      />
    </form>
  )
}
