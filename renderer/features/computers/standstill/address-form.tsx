import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { TextField } from '../../../ui/field'
import { keptOutText, standstillText } from '../../../ui/text/later'
import { useForm } from '../../../ui/use-form'

const text = keptOutText.inviter

async function findInviter(host: string): Promise<void> {
  await terminal.access.findInviter({ host })
  await terminal.access.startAgain()
}

/** Asks for the new address of a computer that has the data. The till verifies that it is still the same computer. */
export function AddressForm({ isShared }: { isShared: boolean }) {
  const { field, action, submit, made } = useForm({
    blank: () => ({ host: '' }),
    problemsOf: ({ host }) => (/^[\w.-]{1,200}$/.test(host.trim()) ? {} : { host: text.wrong }),
    send: async ({ host }) =>
      isShared ? terminal.standstill.lookAt({ host: host.trim() }) : findInviter(host.trim()),
  })

  return (
    <Card title={text.title}>
      <form onSubmit={submit} noValidate autoComplete="off" className="grid gap-3 p-4">
        <div className="grid grid-cols-[minmax(0,1fr)_auto] items-start gap-2">
          <TextField
            {...field('host')}
            label={text.host}
            hint={isShared ? standstillText.addressHint : text.hint}
            spellCheck={false}
          />
          <Button type="submit" busy={action.busy} className="mt-5.5">
            {text.submit}
          </Button>
        </div>
        <FailureCallout state={action.state} />
        {made !== undefined && <Callout tone="ok" title={standstillText.found} />}
      </form>
    </Card>
  )
}
