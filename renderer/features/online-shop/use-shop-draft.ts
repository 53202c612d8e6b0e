import type { ShopSettings } from '#shared/shop/settings'
import { terminal } from '../../transport'
import { problemsIn } from '../../ui/problems-in'
import { useAction } from '../../ui/use-action'
import type { FormProblems } from '../../ui/use-form'
import { useDraft } from '../settings/parts/use-draft'

/**
 * The draft of a card with some of the shop's settings.
 * @param read converts a draft that has no problems
 * @param problemsOf gives a sentence for each field that is wrong
 */
export function useShopDraft<Draft>(
  name: string,
  settings: ShopSettings,
  now: Draft,
  read: (draft: Draft) => Partial<ShopSettings>,
  problemsOf: (draft: Draft) => Record<string, string | false>,
) {
  const { draft, seen, isDirty, set, forget } = useDraft(name, now)
  const { state, run } = useAction(async () => {
    await terminal.onlineShop.set({
      seen: { ...settings, ...read(seen) },
      wanted: { ...settings, ...read(draft) },
    })
    forget()
  })
  const findProblems = () => problemsIn(problemsOf(draft))
  const field = <Name extends keyof Draft & string>(name: Name, problems: FormProblems) => ({
    name,
    value: draft[name],
    error: problems[name],
    onValue: (value: Draft[Name]) => set({ ...draft, [name]: value }),
  })
  return { draft, set, field, card: { isDirty, state, findProblems, onSave: run } }
}
