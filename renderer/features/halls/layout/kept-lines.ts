import { emptyPlan, type HallPlan } from '#shared/halls/plan'

/** The typed lines for the plans before and after each text edit. Used for undo and redo. */
const linesOf = new WeakMap<HallPlan, string>()

export type KeptLines = ReturnType<typeof keptLines>

/** Stores a layout's typed lines on this computer, so that they survive when the window is closed and can be corrected later. */
export function keptLines(memory: Pick<Storage, 'getItem' | 'setItem'>, name: string) {
  const [draftKey, usedKey] = [`ticketcd.lines.${name}`, `ticketcd.used-lines.${name}`]
  const used = () => memory.getItem(usedKey) ?? ''
  function setUsed(lines: string) {
    memory.setItem(usedKey, lines)
    memory.setItem(draftKey, '')
  }
  return {
    /** The lines that the current plan was generated from. */
    used,
    /** Text that was typed after the plan was generated and has not been applied. */
    draft: () => memory.getItem(draftKey) ?? '',
    setDraft: (lines: string) => memory.setItem(draftKey, lines),
    take(lines: string, before: HallPlan, after: HallPlan) {
      // All new layouts share the same empty plan object.
      linesOf.set(before, before === emptyPlan ? '' : used()).set(after, lines)
      setUsed(lines)
    },
    /** Call this whenever a different plan is shown. */
    follow(plan: HallPlan) {
      const lines = linesOf.get(plan)
      if (lines !== undefined && lines !== used()) setUsed(lines)
    },
  }
}
