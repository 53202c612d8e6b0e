import type { ComponentProps } from 'react'
import { type ApiKey, sharePercent, unpaidShare } from '#shared/api/api-keys'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { programsText } from '../../ui/text/later'
import { type FormProblems, useForm } from '../../ui/use-form'

const text = programsText.share

export const shareProblems = ({ share }: { share: string }): FormProblems =>
  sharePercent.safeParse(Number(share)).success ? {} : { share: text.wrong }

export function ShareField(props: Omit<ComponentProps<typeof TextField>, 'label'>) {
  return <TextField {...props} label={text.label} hint={text.hint} inputMode="numeric" />
}

/** Changes an API key's limit on unpaid places. */
export function ShareForm({ of: key, onEnd }: { of: ApiKey; onEnd(): void }) {
  const { field, action, submit } = useForm({
    blank: () => ({ share: String(key.sharePercent ?? unpaidShare.usually) }),
    problemsOf: shareProblems,
    send: ({ share }) =>
      terminal.apiKeys.setShare({ keyId: key.keyId, sharePercent: Number(share) }).then(onEnd),
  })
  return (
    <form onSubmit={submit} noValidate aria-label={text.changeNamed(key.name)} className="grid gap-3">
      <p className="font-semibold">{text.changeNamed(key.name)}</p>
      <ShareField {...field('share')} autoFocus />
      <FailureCallout state={action.state} />
      <div className="flex gap-2">
        <Button type="submit" kind="primary" busy={action.busy}>
          {text.save}
        </Button>
        <Button kind="quiet" onClick={onEnd}>
          {text.keep}
        </Button>
      </div>
    </form>
  )
}
