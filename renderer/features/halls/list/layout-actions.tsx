import { useState } from 'react'
import { useLocation } from 'wouter'
import { newIdFor } from '#shared/halls/ids'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { FailureCallout } from '../../../ui/failure-callout'
import { TextField } from '../../../ui/field'
import { hallsText } from '../../../ui/text/later'
import { useForm } from '../../../ui/use-form'
import { asEditor, draftFrom } from '../draft-from'
import type { FoundLayout } from '../layout/plan-page'
import { layoutPath } from '../paths'
import { Question } from './actions-menu'
import { nameProblem } from './hall-form'

const text = hallsText.layoutActions

export type LayoutAction = 'copy' | 'rename' | 'discard' | 'retire'

interface ActionProps extends FoundLayout {
  action: LayoutAction
  onDone(): void
}

/** The form or confirmation for an action on a layout. */
export function LayoutActionForm(props: ActionProps) {
  const { hall, layout, action, onDone } = props
  const id = { hallId: hall.hallId, layoutId: layout.layoutId }
  const version = layout.versions.find(({ state }) => state === 'published')?.version ?? 1
  const discard = () =>
    asEditor(id.hallId, editorId => terminal.halls.discard({ ...id, editorId })).then(onDone)
  const retire = () => terminal.halls.retire({ ...id, version }).then(onDone)
  if (action === 'discard')
    return <Question asks={text.askDiscard} button={text.yesDiscard} onYes={discard} />
  if (action === 'retire') return <Question asks={text.askRetire} button={text.yesRetire} onYes={retire} />
  return <NameForm {...props} />
}

/** Renames a layout, or creates a new one from its latest plan. The copy keeps the same seat ids. */
function NameForm({ hall: { hallId, layouts }, layout, action, onDone }: ActionProps) {
  const isCopy = action === 'copy'
  const [layoutId] = useState(() => (isCopy ? newIdFor('layout') : layout.layoutId))
  const [, navigate] = useLocation()
  const others = layouts.filter(other => other.layoutId !== layoutId)
  const form = useForm({
    blank: () => ({ name: isCopy ? '' : layout.name }),
    problemsOf: ({ name }) => nameProblem(name, others),
    async send({ name }) {
      await terminal.halls.nameLayout({ hallId, layoutId, name: name.trim() })
      if (!isCopy) return onDone()
      const original = await terminal.halls.readNewest({ hallId, layoutId: layout.layoutId })
      if (original.textId) await draftFrom(original, { hallId, layoutId })
      navigate(layoutPath({ hallId, layoutId }))
    },
  })
  return (
    <form onSubmit={form.submit} noValidate autoComplete="off" className="grid max-w-100 gap-3 p-4">
      <TextField
        label={text.name}
        hint={text.nameHint}
        {...form.field('name')}
        maxLength={80}
        dir="auto"
        autoFocus
      />
      <FailureCallout state={form.action.state} />
      <Button type="submit" kind="primary" keys="Enter" busy={form.action.busy}>
        {isCopy ? text.create : hallsText.save}
      </Button>
    </form>
  )
}
