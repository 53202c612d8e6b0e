import { pictureId } from '#shared/halls/edits/selection'
import { editorText as text } from '../../../../ui/text/later'
import type { Editor } from '../use-editor'
import { Overview } from './overview'
import { SeatsPanel } from './seats-panel'
import { PicturePanel, ShapesPanel } from './shapes-panel'
import { ToolPanel } from './tool-panel'

/** Shows the options for the current tool or selection, or the plan overview if there is neither. */
export function Panel({ editor }: { editor: Editor }) {
  return (
    <aside
      aria-label={text.panel}
      className="flex min-h-0 w-73 flex-col overflow-y-auto border-line border-l bg-surface"
    >
      <Content editor={editor} />
    </aside>
  )
}

function Content({ editor }: { editor: Editor }) {
  const { placing, seats, shapes, selection, plan, isReadOnly } = editor
  if (isReadOnly) return <Overview editor={editor} />
  if (placing) return <ToolPanel editor={editor} placing={placing} />
  if (seats.length > 0) return <SeatsPanel editor={editor} />
  if (shapes.length > 0) return <ShapesPanel editor={editor} />
  if (plan.picture && selection.shapes.has(pictureId))
    return <PicturePanel editor={editor} width={plan.picture.width} />
  return <Overview editor={editor} />
}
