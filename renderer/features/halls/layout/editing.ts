import { createStore } from 'zustand'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { unpackPlan } from '#shared/halls/packed'
import { emptyPlan, type HallPlan, seatCountOf } from '#shared/halls/plan'
import { savePlan } from '#shared/halls/save-plan'
import type { LayoutId } from '../paths'
import type { PlanDraftStore } from './kept-plan'

export interface EditingState {
  /** Every plan of this window, the oldest first. `at` is the one that is shown; the plans after it were undone. */
  history: HallPlan[]
  at: number
  /** The plan that the cluster has, as far as this window knows. */
  stored: { plan: HallPlan; textId: string | undefined; isOwn: boolean } | undefined
  /** Why the last save or read failed. */
  failure: unknown
  /** An earlier window left a plan unsaved. It is shown again, or is one step of undo if somebody has saved since. */
  leftOver: 'shown' | 'under-undo' | undefined
}

type HallsClient = Pick<
  TerminalClient['halls'],
  'open' | 'close' | 'readNewest' | 'storePiece' | 'save' | 'publish'
>

export const shownPlan = ({ history, at }: EditingState): HallPlan | undefined => history[at]
export const isUnsaved = (state: EditingState): boolean => shownPlan(state) !== state.stored?.plan

export const retryMs = 5_000
/** A large plan is saved less often, because each save adds the whole plan to etcd's history. */
const restMs = ({ sections }: HallPlan) =>
  Math.max(800, sections.reduce((sum, one) => sum + seatCountOf(one), 0) / 3)

export type Editing = ReturnType<typeof createEditing>

/** One window's work on a layout: its plans for undo, and the saving of the shown plan as the draft. Draws nothing. */
export function createEditing(halls: HallsClient, { hallId, layoutId }: LayoutId, keeper: PlanDraftStore) {
  const editorId = newId()
  const to = { hallId, layoutId, editorId }
  const store = createStore<EditingState>(() => ({
    history: [],
    at: -1,
    stored: undefined,
    failure: undefined,
    leftOver: undefined,
  }))
  let timer: ReturnType<typeof setTimeout> | undefined
  let queue: Promise<unknown> = Promise.resolve()
  let mayEdit = true
  let isShown = false
  let hasKept = false
  /** The saves that got no answer. The cluster may have one of them all the same. */
  const unanswered = new Set<string | undefined>()

  /** Saves and reads run one after another, so that none of them works on an outdated plan. */
  function inTurn<Result>(work: () => Promise<Result>): Promise<Result> {
    const result = queue.then(work)
    queue = result.catch(() => {})
    return result
  }

  async function saveShown(): Promise<void> {
    const plan = shownPlan(store.getState())
    if (!plan || !mayEdit || !isUnsaved(store.getState())) return
    await halls.open({ hallId, editorId, takeOver: false })
    const save: HallsClient['save'] = input => {
      unanswered.add(input.textId)
      return halls.save(input)
    }
    const { textId } = await savePlan({ storePiece: input => halls.storePiece(input), save }, to, plan)
    unanswered.clear()
    store.setState({ stored: { plan, textId, isOwn: true }, failure: undefined })
    keep()
  }

  /** Keeps the shown plan on this computer for as long as the cluster does not have it. */
  function keep() {
    const state = store.getState()
    const plan = shownPlan(state)
    // A window that has nothing of its own to keep leaves alone what another window has kept.
    if (plan && (isUnsaved(state) || hasKept))
      keeper.write(isUnsaved(state) ? { plan, basedOn: state.stored?.textId } : undefined)
    hasKept = plan !== undefined && isUnsaved(state)
  }

  /** Saves now, and again later if that fails. */
  async function save(): Promise<void> {
    clearTimeout(timer)
    keep()
    await inTurn(saveShown).catch((failure: unknown) => {
      store.setState({ failure })
      saveIn(retryMs)
    })
    if (!isShown) close()
  }

  // The list of halls shows who edits. If these two fail, the next save says why.
  const open = () => void halls.open({ hallId, editorId, takeOver: false }).catch(() => {})
  const close = () => void halls.close({ hallId, editorId }).catch(() => {})

  function saveIn(ms: number) {
    clearTimeout(timer)
    timer = setTimeout(save, ms)
  }

  function show(history: HallPlan[], at: number) {
    const plan = history[at]
    if (!plan) return
    store.setState({ history, at })
    saveIn(restMs(plan))
  }

  /** A plan that somebody else saved is one more step of undo, so it never costs this window its own work. */
  async function read(listed: string | undefined): Promise<void> {
    const { stored } = store.getState()
    if (stored && stored.textId === listed) return
    const { textId, pieces } = await halls.readNewest({ hallId, layoutId })
    if (stored && (stored.textId === textId || unanswered.has(textId))) return
    const plan = textId ? unpackPlan(pieces) : emptyPlan
    store.setState(({ history, at }) => {
      const isForeign = history[at] === stored?.plan && !stored?.isOwn
      const own = history.slice(0, isForeign ? Math.max(0, at) : at + 1)
      return {
        history: [...own, plan],
        at: own.length,
        stored: { plan, textId, isOwn: false },
        failure: undefined,
      }
    })
    if (!stored) takeUpLeftOver(plan, textId)
  }

  function takeUpLeftOver(newest: HallPlan, textId: string | undefined) {
    const kept = keeper.read()
    if (!kept) return
    hasKept = true
    if (JSON.stringify(kept.plan) === JSON.stringify(newest)) return
    const isNewest = kept.basedOn === textId
    store.setState({ leftOver: isNewest ? 'shown' : 'under-undo' })
    show(isNewest ? [newest, kept.plan] : [kept.plan, newest], 1)
  }

  return {
    editorId,
    store,
    close,
    save,
    /** Makes this window the hall's editor, unless another window is. */
    enter() {
      isShown = true
      open()
      // Another window may have left a plan unsaved since this one last showed it.
      const state = store.getState()
      if (state.stored && !isUnsaved(state)) takeUpLeftOver(state.stored.plan, state.stored.textId)
    },
    /** Saves what is left, and then lets others edit. */
    leave() {
      isShown = false
      store.setState({ leftOver: undefined })
      void save()
    },
    change(plan: HallPlan) {
      const { history, at } = store.getState()
      if (plan !== history[at]) show([...history.slice(0, at + 1), plan], at + 1)
      store.setState({ leftOver: undefined })
    },
    /** Undoes with -1, and does again with 1. */
    step(by: -1 | 1) {
      const { history, at } = store.getState()
      show(history, at + by)
      store.setState({ leftOver: undefined })
    },
    /** Reads the layout's newest plan, unless it is the stored one. `listed`: its `textId` in the list of halls. */
    follow: (listed: string | undefined) =>
      inTurn(() => read(listed)).catch((failure: unknown) => store.setState({ failure })),
    /** While another window edits the hall, this one saves nothing. */
    setMayEdit(may: boolean) {
      mayEdit = may
      if (may) saveIn(retryMs)
      else store.setState({ failure: undefined })
    },
    /** Saves the shown plan and publishes it. */
    publish: () =>
      inTurn(async () => {
        await saveShown()
        await halls.publish({ ...to, textId: store.getState().stored?.textId ?? 'none' })
      }),
  }
}
