import { useState } from 'react'
import {
  type ApiKey,
  type ApiTask,
  apiKeyRequest,
  apiTasks,
  callsPerMinute,
  unpaidShare,
} from '#shared/api/api-keys'
import { createTryIds } from '../../stores/try-ids'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { CopyButton } from '../../ui/copy-button'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { Select } from '../../ui/select'
import { programsText } from '../../ui/text/later'
import { useForm } from '../../ui/use-form'
import { ShareField, shareProblems } from './share-field'

const text = programsText.keys
const { shape } = apiKeyRequest

export interface MadeKey {
  key: ApiKey
  secret: string
}

interface NewKeyFormProps {
  keys: readonly ApiKey[]
  made: MadeKey | undefined
  onMade(made: MadeKey): void
}

/** Creates an API key, and shows the secret of `made`. */
export function NewKeyForm({ keys, made, onMade }: NewKeyFormProps) {
  const [tries] = useState(createTryIds)
  const { draft, field, action, submit } = useForm({
    blank: () => ({
      name: '',
      task: 'sell' as ApiTask,
      perMinute: String(callsPerMinute.usually),
      share: String(unpaidShare.usually),
    }),
    problemsOf: ({ name, task, perMinute, share }) => ({
      ...(task === 'sell' && shareProblems({ share })),
      ...(!shape.name.safeParse(name).success && { name: text.nameMissing }),
      ...(keys.some(key => key.name === name.trim()) && { name: text.nameTaken }),
      ...(!shape.perMinute.safeParse(Number(perMinute)).success && {
        perMinute: text.perMinuteWrong(callsPerMinute.atMost),
      }),
    }),
    async send({ share, ...typed }) {
      const request = {
        ...typed,
        perMinute: Number(typed.perMinute),
        ...(typed.task === 'sell' && { sharePercent: Number(share) }),
      }
      onMade(await terminal.apiKeys.create({ ...request, keyId: tries.idFor(request) }))
      tries.done()
    },
  })

  return (
    <Card title={text.newKey}>
      <form onSubmit={submit} noValidate autoComplete="off" className="grid gap-3 p-4">
        {made && (
          <Callout tone="ok" title={text.shownOnce(made.key.name)}>
            <span className="flex items-center gap-1">
              <code className="min-w-0 select-all break-all">{made.secret}</code>
              <CopyButton text={made.secret} label={text.copy} done={text.copied} />
            </span>
          </Callout>
        )}
        <TextField {...field('name')} label={text.name} hint={text.nameHint} maxLength={60} dir="auto" />
        <div className="grid gap-1">
          <Select
            {...field('task')}
            label={text.task}
            options={apiTasks.map(value => ({ value, label: text.tasks[value] }))}
          />
          <p className="text-ink-faint text-meta">{text.taskHints[draft.task]}</p>
        </div>
        <TextField {...field('perMinute')} label={text.perMinute} inputMode="numeric" />
        {draft.task === 'sell' && <ShareField {...field('share')} />}
        <FailureCallout state={action.state} />
        <Button type="submit" kind="primary" busy={action.busy}>
          {text.create}
        </Button>
      </form>
    </Card>
  )
}
