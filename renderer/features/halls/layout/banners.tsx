import { useLocation } from 'wouter'
import type { HallRow } from '#shared/halls/contract'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Banner } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { dayAndTime, venueNow } from '../../../ui/dates'
import { failureSentence } from '../../../ui/text/failures'
import { hallsText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { usePageKeys } from '../../../ui/use-page-keys'
import { type LayoutId, movePath } from '../paths'
import type { EditingState } from './editing'

const text = hallsText.layout

export function FailureBanner({ failure, isKept = false }: { failure: unknown; isKept?: boolean }) {
  if (failure === undefined) return null
  const { what, next } = failureSentence(failure)
  return (
    <Banner tone="danger" title={what}>
      {isKept ? text.keptHere : next}
    </Banner>
  )
}

/** Explains what happened to changes that an earlier window could not save. */
export const LeftOver = ({ is }: { is: NonNullable<EditingState['leftOver']> }) => (
  <Banner tone={is === 'shown' ? 'ok' : 'warn'} title={text.leftOver[is].title}>
    {text.leftOver[is].body}
  </Banner>
)

interface OtherEditorProps {
  hallId: string
  editorId: string
  other: NonNullable<HallRow['editor']>
}

/** Shows who is editing the hall, and offers to take over. */
export function OtherEditor({ hallId, editorId, other }: OtherEditorProps) {
  const since = dayAndTime(other.since, venueNow(), useTimeZone())
  const { state, busy, run } = useAction(async () => {
    await terminal.halls.open({ hallId, editorId, takeOver: true })
  })
  usePageKeys({ 'Alt+O': run })
  return (
    <Banner
      tone="warn"
      title={hallsText.editedBy(other.name, other.terminalId, since)}
      actions={
        <Button keys="Alt+O" busy={busy} onClick={() => run()}>
          {text.takeOver}
        </Button>
      }
    >
      {state.status === 'failed' ? failureSentence(state.failure).what : text.youRead}
    </Banner>
  )
}

/** Summarises the effect of publishing, and links to the performances that still use an older version. */
export function Published({ id, layout }: { id: LayoutId; layout: HallRow['layouts'][number] }) {
  const [, navigate] = useLocation()
  const { behind, versions } = layout
  const move = () => navigate(movePath(id))
  usePageKeys({ 'Alt+M': behind > 0 && move })
  return (
    <Banner
      tone="ok"
      title={text.published(versions[0]?.version ?? 1)}
      actions={
        behind > 0 && (
          <Button keys="Alt+M" onClick={move}>
            {hallsText.move}
          </Button>
        )
      }
    >
      {behind > 0 ? text.behind(behind) : text.forNewEvents}
    </Banner>
  )
}
