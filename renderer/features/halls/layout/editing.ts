import { createStore } from 'zustand'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { unpackPlan } from '#shared/halls/packed'
import { emptyPlan, type HallPlan, seatCountOf } from '#shared/halls/plan'
import { savePlan } from '#shared/halls/save-plan'
import type { LayoutId } from '../paths'
import type { PlanDraftStore } from './kept-plan'

export interface EditingState {
  /** This window's undo history, oldest first. `at` is the index of the current plan; later plans have been undone. */
  history: HallPlan[]
  at: number
  /** The last known plan stored in the cluster. */
  stored: { plan: HallPlan; textId: string | undefined; isOwn: boolean } | undefined
  /** Why the last save or read failed. */
  failure: unknown
  /**
   * Set if an earlier window left a plan unsaved. That plan is restored or, if a newer one has been saved, made available
   * through undo.
   */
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

/** One window's editing session for a layout. Keeps the undo history and saves the current plan as the draft. Has no UI. */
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
  /** Save requests that got no response. The cluster may still have committed one of them. */
  const unanswered = new Set<string | undefined>()

  /** Runs save and read operations one at a time, so that none of them works on a stale plan. */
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

  /** Keeps a local copy of the current plan until it is saved to the cluster. */
  function keep() {
    const state = store.getState()
    const plan = shownPlan(state)
    // A window with no unsaved changes must not overwrite another window's local copy.
    if (plan && (isUnsaved(state) || hasKept))
      keeper.write(isUnsaved(state) ? { plan, basedOn: state.stored?.textId } : undefined)
    hasKept = plan !== undefined && isUnsaved(state)
  }

  /** Saves now, and retries later on failure. */
  async function save(): Promise<void> {
    clearTimeout(timer)
    keep()
    await inTurn(saveShown).catch((failure: unknown) => {
      store.setState({ failure })
      saveIn(retryMs)
    })
    if (!isShown) close()
  }

  // These calls let the hall list show who is editing. Errors are ignored, because the next save reports them.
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

  /** A plan saved by another user is added to the undo history, so this window never loses its own work. */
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
    /** Takes the hall's edit lock, unless another window holds it. */
    enter() {
      isShown = true
      open()
      // Another window may have left an unsaved plan since this window last showed the layout.
      const state = store.getState()
      if (state.stored && !isUnsaved(state)) takeUpLeftOver(state.stored.plan, state.stored.textId)
    },
    /** Saves any pending changes, then releases the edit lock. */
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
    /** Pass -1 to undo and 1 to redo. */
    step(by: -1 | 1) {
      const { history, at } = store.getState()
      show(history, at + by)
      store.setState({ leftOver: undefined })
    },
    /** Loads the layout's latest plan, unless it is already loaded. `listed` is the plan's `textId` in the hall list. */
    follow: (listed: string | undefined) =>
      inTurn(() => read(listed)).catch((failure: unknown) => store.setState({ failure })),
    /** This window does not save while another window is editing the hall. */
    setMayEdit(may: boolean) {
      mayEdit = may
      if (may) saveIn(retryMs)
      else store.setState({ failure: undefined })
    },
    /** Saves the current plan and publishes it. */
    publish: () =>
      inTurn(async () => {
        await saveShown()
        await halls.publish({ ...to, textId: store.getState().stored?.textId ?? 'none' })
      }),
  }
}
