import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { TextField } from '../../../ui/field'
import { keptOutText } from '../../../ui/text/later'
import { useForm } from '../../../ui/use-form'

const text = keptOutText.inviter

async function findAt(host: string): Promise<void> {
  await terminal.access.findInviter({ host })
  await terminal.access.startAgain()
}

/** Asks for the new address of the computer that runs the nodes; the till verifies that it is the same computer. */
export function InviterForm() {
  const { field, action, submit } = useForm({
    blank: () => ({ host: '' }),
    problemsOf: ({ host }) => (/^[\w.-]+$/.test(host.trim()) ? {} : { host: text.wrong }),
    send: ({ host }) => findAt(host.trim()),
  })

  return (
    <Card title={text.title}>
      <form onSubmit={submit} noValidate autoComplete="off" className="grid gap-3 p-4">
        <div className="grid grid-cols-[minmax(0,1fr)_auto] items-start gap-2">
          <TextField {...field('host')} label={text.host} hint={text.hint} spellCheck={false} />
          <Button type="submit" busy={action.busy} className="mt-5.5">
            {text.submit}
          </Button>
        </div>
        <FailureCallout state={action.state} />
      </form>
    </Card>
  )
}
