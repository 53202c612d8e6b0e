import { FileUp, Keyboard, Redo2, Undo2 } from 'lucide-react'
import { useRef, useState } from 'react'
import { useLocation } from 'wouter'
import type { HallPlan } from '#shared/hall/plan'
import { Button, IconButton } from '../../../../ui/button'
import { hallsText } from '../../../../ui/text'
import { useAction } from '../../../../ui/use-action'
import { HallEditor } from '../editor/hall-editor'
import { ExportMenu } from '../files/export-menu'
import { ImportView } from '../files/import-view'
import { type LayoutId, layoutPath, newEventPath } from '../paths'
import { VersionTag } from '../version-tag'
import { FailureBanner, OtherEditor, Published } from './banners'
import { isUnsaved, shownPlan } from './editing'
import { type FoundLayout, PlanPage, titleOf, WithLayout } from './plan-page'
import { TypingView } from './typing-view'
import { useEditing } from './use-editing'
import { usePageKeys } from './use-page-keys'

const text = hallsText.layout
/** The key that takes a plan also publishes it. Pressed twice within this time, it only takes the plan. */
const samePressMs = 500

/** The newest plan of a layout: it is typed, imported or drawn here, saved as the draft by itself, and published. */
export function LayoutPage(id: LayoutId) {
  return <WithLayout {...id}>{found => <Layout {...found} />}</WithLayout>
}

function Layout(found: FoundLayout) {
  const { hall, layout } = found
  const { hallId, licensedCapacity } = hall
  const id = { hallId, layoutId: layout.layoutId }
  const [newest] = layout.versions
  const { editing, state, other } = useEditing(hall, layout.layoutId, newest?.textId)
  const [chosen, choose] = useState<'editor' | 'typing' | 'import'>()
  const takenAt = useRef(Number.NEGATIVE_INFINITY)
  const [justPublished, setJustPublished] = useState<HallPlan>()
  const [, navigate] = useLocation()
  const plan = shownPlan(state)
  const publishing = useAction(async () => {
    await editing.publish()
    setJustPublished(plan)
  })
  const view = other ? 'editor' : (chosen ?? (newest ? 'editor' : 'typing'))
  const isDrawing = view === 'editor' && !other
  const isPublished = newest?.state === 'published' && !isUnsaved(state)
  const canPublish = isDrawing && (newest?.state === 'draft' || isUnsaved(state))
  const undo = isDrawing && state.at > 0 && (() => editing.step(-1))
  const redo = isDrawing && state.at < state.history.length - 1 && (() => editing.step(1))
  const putOnSale = () => navigate(newEventPath(id))
  const back = () => choose('editor')
  const take = (taken: HallPlan) => {
    takenAt.current = performance.now()
    editing.change(taken)
    back()
  }
  usePageKeys({
    'Ctrl+Z': undo,
    'Ctrl+Y': redo,
    'Ctrl+Shift+Z': redo,
    'Alt+T': () => choose('typing'),
    'Alt+I': () => choose('import'),
    'Alt+S': isPublished && putOnSale,
    'Ctrl+Enter': canPublish && (() => performance.now() - takenAt.current > samePressMs && publishing.run()),
  })

  const actions = (
    <>
      <IconButton label={text.undo} disabled={!undo} onClick={undo || undefined}>
        <Undo2 size={16} aria-hidden />
      </IconButton>
      <IconButton label={text.redo} disabled={!redo} onClick={redo || undefined}>
        <Redo2 size={16} aria-hidden />
      </IconButton>
      {!other && view !== 'typing' && (
        <Button icon={<Keyboard size={16} aria-hidden />} keys="Alt+T" onClick={() => choose('typing')}>
          {text.type}
        </Button>
      )}
      {!other && view !== 'import' && (
        <Button icon={<FileUp size={16} aria-hidden />} keys="Alt+I" onClick={() => choose('import')}>
          {text.import}
        </Button>
      )}
      {plan && view === 'editor' && <ExportMenu plan={plan} name={titleOf(found)} />}
      {canPublish && (
        <Button kind="primary" keys="Ctrl+Enter" busy={publishing.busy} onClick={() => publishing.run()}>
          {text.publish}
        </Button>
      )}
      {isPublished && view === 'editor' && (
        <Button kind="primary" keys="Alt+S" onClick={putOnSale}>
          {hallsText.putOnSale}
        </Button>
      )}
    </>
  )
  const failure =
    publishing.state.status === 'failed' && canPublish ? publishing.state.failure : state.failure
  return (
    <PlanPage
      title={titleOf(found)}
      actions={actions}
      state={
        newest && (
          <>
            <VersionTag state={isUnsaved(state) ? 'draft' : newest.state} />
            <span className="text-ink-faint text-meta">
              {isUnsaved(state) ? text.unsaved : hallsText.version(newest.version)}
            </span>
          </>
        )
      }
      banners={
        <>
          {other && <OtherEditor hallId={hallId} editorId={editing.editorId} other={other} />}
          <FailureBanner failure={failure} />
          {isPublished && justPublished === plan && <Published id={id} versions={layout.versions} />}
        </>
      }
    >
      {plan && view === 'editor' && (
        <HallEditor {...{ plan, licensedCapacity }} onPlan={other ? undefined : editing.change} />
      )}
      {plan && view === 'typing' && (
        <TypingView {...{ plan, licensedCapacity }} keptAs={layoutPath(id)} onDone={take} onCancel={back} />
      )}
      {plan && view === 'import' && (
        <ImportView {...{ plan, licensedCapacity }} onDone={take} onCancel={back} />
      )}
    </PlanPage>
  )
}
