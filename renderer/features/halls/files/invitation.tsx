import { Braces, Circle, FileUp, Grid3x3, List } from 'lucide-react'
import { csvText } from '#shared/halls/files/own/write-csv'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { classes } from '../../../ui/classes'
import { Kbd } from '../../../ui/kbd'
import { format, type Sentence } from '../../../ui/text'
import { exportText, planFilesText as text } from '../../../ui/text/later'
import { savePlanFile } from './save'

const kinds = [
  { Icon: List, ...text.kinds.list },
  { Icon: Grid3x3, ...text.kinds.drawing },
  { Icon: Circle, ...text.kinds.svg },
  { Icon: Braces, ...text.kinds.pretix },
]

interface InvitationProps {
  /** The name of the file that is being read or was rejected. */
  name: string
  refusal: Sentence | undefined
  isReading: boolean
  /** A file is being dragged over the window. */
  isOver: boolean
  onChoose(): void
  onCancel(): void
}

const saveTemplate = () =>
  savePlanFile(
    exportText.planTemplate.fileName,
    'csv',
    csvText(exportText.planTemplate.lines, format.decimalMark),
  )

/** Prompts for a file and lists the supported formats. */
export function Invitation({ name, refusal, isReading, isOver, onChoose, onCancel }: InvitationProps) {
  return (
    <div className="grid min-h-0 overflow-y-auto p-4">
      <div className="m-auto grid w-full max-w-160 grid-cols-1 gap-4">
        {refusal && (
          <Callout tone="danger" title={refusal.what}>
            <p>{refusal.next}</p>
            <p className="truncate text-meta">{name}</p>
          </Callout>
        )}
        <div
          className={classes(
            'grid justify-items-center gap-2 rounded-card border-2 border-dashed px-4 py-7 text-center transition-colors low:py-4',
            isOver ? 'border-accent bg-accent-soft' : 'border-line-strong bg-surface',
          )}
        >
          <FileUp size={28} aria-hidden className="text-ink-faint low:hidden" />
          <h2 className="text-panel">
            {text.invitation} <Kbd>Ctrl+V</Kbd>
          </h2>
          <p className="text-ink-soft">{text.nothingChanges}</p>
          <Button kind="primary" keys="Ctrl+O" autoFocus busy={isReading} onClick={onChoose} className="mt-1">
            {text.choose}
          </Button>
        </div>
        <ul className="grid grid-cols-2 gap-x-6 gap-y-3">
          {kinds.map(({ Icon, name: kind, how }) => (
            <li key={kind} className="flex gap-2.5">
              <Icon size={16} aria-hidden className="mt-0.5 shrink-0 text-ink-faint" />
              <div>
                <p className="text-label">{kind}</p>
                <p className="text-ink-soft text-meta">{how}</p>
              </div>
            </li>
          ))}
        </ul>
        <div className="flex justify-between gap-2">
          <Button onClick={saveTemplate}>{text.template}</Button>
          <Button keys="Esc" onClick={onCancel}>
            {text.cancel}
          </Button>
        </div>
      </div>
    </div>
  )
}
