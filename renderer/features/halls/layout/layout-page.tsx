import { useEffect, useRef, useState } from 'react'
import { useLocation } from 'wouter'
import { isRefusal } from '#shared/contract/refusals'
import type { HallPlan } from '#shared/halls/plan'
import { hallsText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { FormatVersionCallout } from '../../settings/parts/format-version-callout'
import { HallEditor } from '../editor/hall-editor'
import { ExportMenu } from '../files/export-menu'
import { ImportView } from '../files/import-view'
import { useWaitingPlan } from '../files/waiting-plan'
import { type LayoutId, layoutPath, newEventPath } from '../paths'
import { FailureBanner, LeftOver, OtherEditor, Published } from './banners'
import { isUnsaved, shownPlan } from './editing'
import { keptLines } from './kept-lines'
import { type LayoutActs, LayoutButtons } from './layout-buttons'
import { type FoundLayout, PlanPage, titleOf, VersionState, WithLayout } from './plan-page'
import { TypingView } from './typing-view'
import { useEditing } from './use-editing'

const text = hallsText.layout
/** The same key applies a plan and publishes it. A double press within this time only applies the plan. */
const samePressMs = 500

type LayoutPageView = 'editor' | 'typing' | 'import'

/** The page where a layout's latest plan is typed, imported or drawn, saved automatically as a draft, and published. */
export function LayoutPage(id: LayoutId) {
  return <WithLayout {...id}>{found => <Layout {...found} />}</WithLayout>
}

function Layout(found: FoundLayout) {
  const { hall, layout } = found
  const { hallId, licensedCapacity } = hall
  const id = { hallId, layoutId: layout.layoutId }
  const [newest] = layout.versions
  const { editing, state, other } = useEditing(hall, layout.layoutId, newest?.textId)
  const [chosen, choose] = useState<LayoutPageView | undefined>(
    () => useWaitingPlan.getState().file && 'import',
  )
  const takenAt = useRef(Number.NEGATIVE_INFINITY)
  // The result of publishing is shown until the plan changes.
  const [tried, setTried] = useState<HallPlan>()
  const [, navigate] = useLocation()
  const plan = shownPlan(state)
  const [lines] = useState(() => keptLines(localStorage, layoutPath(id)))
  useEffect(() => plan && lines.follow(plan), [lines, plan])
  const publishing = useAction(() => {
    setTried(shownPlan(editing.store.getState()))
    return editing.publish()
  })
  const isTried = plan !== undefined && plan === tried
  const view = other ? 'editor' : (chosen ?? (newest || state.leftOver ? 'editor' : 'typing'))
  const isDrawing = view === 'editor' && !other
  const isPublished = newest?.state === 'published' && !isUnsaved(state)
  const isDraft = newest?.state === 'draft' || isUnsaved(state)
  const back = () => choose('editor')
  const take = (taken: HallPlan) => {
    takenAt.current = performance.now()
    editing.change(taken)
    back()
  }
  const acts: LayoutActs = {
    undo: isDrawing && state.at > 0 && (() => editing.step(-1)),
    redo: isDrawing && state.at < state.history.length - 1 && (() => editing.step(1)),
    type: !other && view !== 'typing' && (() => choose('typing')),
    import: !other && view !== 'import' && (() => choose('import')),
    publish: isDrawing && isDraft && publishing.run,
    putOnSale: isPublished && view === 'editor' && (() => navigate(newEventPath(id))),
  }
  const failure =
    publishing.state.status === 'failed' && isTried && acts.publish ? publishing.state.failure : state.failure
  const unsaved = other || state.failure ? text.notSaved : text.unsaved

  return (
    <PlanPage
      title={titleOf(found)}
      state={
        isUnsaved(state) ? (
          <VersionState state="draft" says={unsaved} />
        ) : (
          newest && <VersionState state={newest.state} says={hallsText.version(newest.version)} />
        )
      }
      actions={
        <LayoutButtons
          acts={acts}
          isBusy={publishing.busy}
          isSamePress={() => performance.now() - takenAt.current < samePressMs}
        >
          {plan && view === 'editor' && <ExportMenu plan={plan} name={titleOf(found)} />}
        </LayoutButtons>
      }
      banners={
        <>
          {other && <OtherEditor hallId={hallId} editorId={editing.editorId} other={other} />}
          {isRefusal(failure, 'HOUSE_NOT_RAISED') ? (
            <div className="p-2">
              <FormatVersionCallout why={text.notRaised} onRaised={publishing.run} />
            </div>
          ) : (
            <FailureBanner failure={failure} isKept={isUnsaved(state)} />
          )}
          {state.leftOver && !isTried && <LeftOver is={state.leftOver} />}
          {isPublished && isTried && <Published id={id} layout={layout} />}
        </>
      }
    >
      {plan && view === 'editor' && (
        <HallEditor {...{ plan, licensedCapacity }} onPlan={other ? undefined : editing.change} />
      )}
      {plan && view === 'typing' && (
        <TypingView {...{ plan, licensedCapacity }} kept={lines} onDone={take} onCancel={back} />
      )}
      {plan && view === 'import' && (
        <ImportView {...{ plan, licensedCapacity }} onDone={take} onCancel={back} />
      )}
    </PlanPage>
  )
}
