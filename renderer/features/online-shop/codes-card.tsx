import { Trash2 } from 'lucide-react'
import { useState } from 'react'
import { newId } from '#shared/base/ids'
import { instantAt } from '#shared/base/local-time'
import { productionOf } from '#shared/events/production-of'
import { type AccessCode, codeProblem } from '#shared/shop/settings'
import { inOrder, useEvents } from '../../stores/events'
import { useTimeZone } from '../../stores/terminal'
import { terminal } from '../../transport'
import { Button, IconButton } from '../../ui/button'
import { Card } from '../../ui/card'
import { DateTimeField } from '../../ui/date-time-field'
import { fullMoment } from '../../ui/dates'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { momentProblem } from '../../ui/moment-problem'
import { reveal } from '../../ui/reveal'
import { listOf } from '../../ui/text'
import { onlineShopText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useForm } from '../../ui/use-form'
import { type Options, Ticks, withMember } from './ticks'

const text = onlineShopText.codes

interface CodesProps {
  codes: readonly AccessCode[]
  priceTypes: Options
  reload(): Promise<void>
}

const namesIn = (options: Options, values: readonly string[]) =>
  listOf(values.map(value => options.find(option => option.value === value)?.label ?? value))

/** The access codes. Each change is saved immediately. */
export function CodesCard({ codes, priceTypes, reload }: CodesProps) {
  const timeZone = useTimeZone()
  const [isAdding, setAdding] = useState(false)
  const names = new Map(inOrder(useEvents()).map(event => [productionOf(event), event.name]))
  const productions = [...names].map(([value, label]) => ({ value, label }))
  const remove = useAction(
    async (code: string) => void (await terminal.onlineShop.removeCode({ code }).finally(reload)),
  )
  return (
    <Card
      title={text.title}
      aside={
        !isAdding && (
          <Button size="small" onClick={() => setAdding(true)}>
            {text.add}
          </Button>
        )
      }
    >
      <div className="grid grid-cols-1 gap-3 p-4">
        <p className="text-ink-soft">{text.about}</p>
        {isAdding && (
          <CodeForm {...{ codes, priceTypes, productions, reload }} onClose={() => setAdding(false)} />
        )}
        <FailureCallout state={remove.state} />
        <ul aria-label={text.title} className="divide-y divide-line empty:hidden">
          {codes.map(({ code, opensAt, priceTypes: unlocked, productionIds }) => (
            <li key={code} className="flex items-center gap-3 py-1">
              <code className="select-all text-label">{code}</code>
              <span className="min-w-0 grow text-ink-soft">
                {[
                  opensAt && text.from(fullMoment(opensAt, timeZone)),
                  unlocked.length > 0 && text.unlocks(namesIn(priceTypes, unlocked)),
                  productionIds.length > 0 ? namesIn(productions, productionIds) : text.everywhere,
                ]
                  .filter(Boolean)
                  .join(' · ')}
              </span>
              {/* The second click of a double click would hit the code that has moved up. */}
              <IconButton
                label={text.remove(code)}
                onClick={({ detail }) => detail < 2 && void remove.run(code)}
              >
                <Trash2 size={16} aria-hidden />
              </IconButton>
            </li>
          ))}
        </ul>
      </div>
    </Card>
  )
}

function CodeForm({
  codes,
  priceTypes,
  productions,
  reload,
  onClose,
}: CodesProps & { productions: Options; onClose(): void }) {
  const timeZone = useTimeZone()
  const blank = () => ({
    operationId: newId(),
    code: '',
    opens: '',
    priceTypes: [] as string[],
    productionIds: [] as string[],
  })
  const read = ({ code, opens, priceTypes, productionIds }: ReturnType<typeof blank>): AccessCode => {
    const opensMs = instantAt(opens, timeZone)
    return {
      code: code.trim(),
      priceTypes,
      productionIds,
      ...(opensMs && { opensAt: new Date(opensMs).toISOString() }),
    }
  }
  const { draft, set, field, submit, action } = useForm({
    blank,
    problemsOf(typed) {
      const problem = codeProblem(read(typed), codes)
      const opens =
        momentProblem(typed.opens, timeZone) ?? (problem === 'no-effect' && text.problems[problem])
      return {
        ...(opens && { opens }),
        ...(problem && problem !== 'no-effect' && { code: text.problems[problem] }),
      }
    },
    send: typed =>
      terminal.onlineShop
        .addCode({ operationId: typed.operationId, wanted: read(typed) })
        .finally(reload)
        .then(onClose),
  })
  const ticks = (name: 'priceTypes' | 'productionIds') => ({
    label: text[name],
    hint: text[`${name}Hint`],
    ticked: draft[name],
    onTick: (value: string, is: boolean) => set({ [name]: withMember(draft[name], value, is) }),
  })
  return (
    <form
      ref={reveal}
      onSubmit={submit}
      noValidate
      autoComplete="off"
      aria-label={text.add}
      className="grid grid-cols-2 items-start gap-3"
    >
      <TextField {...field('code')} label={text.code} hint={text.codeHint} autoFocus />
      <DateTimeField
        {...field('opens')}
        label={text.opens}
        hint={draft.opens ? undefined : text.opensHint}
        timeZone={timeZone}
      />
      <Ticks {...ticks('priceTypes')} options={priceTypes} />
      <Ticks {...ticks('productionIds')} options={productions} />
      <div className="col-span-2 grid gap-3">
        <FailureCallout state={action.state} />
        <div className="flex gap-2">
          <Button type="submit" kind="primary" busy={action.busy}>
            {text.save}
          </Button>
          <Button kind="quiet" onClick={onClose}>
            {text.cancel}
          </Button>
        </div>
      </div>
    </form>
  )
}
