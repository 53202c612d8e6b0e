import { GraduationCap } from 'lucide-react'
import { useTerminal } from '../../../stores/terminal'
import { tenderText } from '../../../ui/text'

/** Warns that card payments move no money while this till's device is simulated. */
export function TrainingStrip() {
  const isTraining = useTerminal(state => state.welcome?.cardDevice === 'simulated')
  if (!isTraining) return null
  return (
    <p
      role="note"
      className="flex h-8 shrink-0 items-center gap-2 border-warn-line border-t bg-warn-soft px-4 font-semibold text-meta text-warn"
    >
      <GraduationCap size={16} aria-hidden className="shrink-0" />
      {tenderText.training}
    </p>
  )
}
