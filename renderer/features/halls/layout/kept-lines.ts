import { emptyPlan, type HallPlan } from '#shared/halls/plan'

/** The lines of the plans before and after each typing, for undo and redo. */
const linesOf = new WeakMap<HallPlan, string>()

export type KeptLines = ReturnType<typeof keptLines>

/** Keeps a layout's typed lines on this computer, so that they outlast the window and can be corrected later. */
export function keptLines(memory: Pick<Storage, 'getItem' | 'setItem'>, name: string) {
  const [draftKey, usedKey] = [`ticketcd.lines.${name}`, `ticketcd.used-lines.${name}`]
  const used = () => memory.getItem(usedKey) ?? ''
  function setUsed(lines: string) {
    memory.setItem(usedKey, lines)
    memory.setItem(draftKey, '')
  }
  return {
    /** The lines that the shown plan was drawn from. */
    used,
    /** What was typed since, and not used. */
    draft: () => memory.getItem(draftKey) ?? '',
    setDraft: (lines: string) => memory.setItem(draftKey, lines),
    take(lines: string, before: HallPlan, after: HallPlan) {
      // All new layouts share the one empty plan.
      linesOf.set(before, before === emptyPlan ? '' : used()).set(after, lines)
      setUsed(lines)
    },
    /** Call it with each plan that is shown. */
    follow(plan: HallPlan) {
      const lines = linesOf.get(plan)
      if (lines !== undefined && lines !== used()) setUsed(lines)
    },
  }
}
