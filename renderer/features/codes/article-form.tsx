import { useState } from 'react'
import { newId } from '#shared/base/ids'
import { typedPrice } from '#shared/base/money'
import { article, type MerchandiseItem } from '#shared/codes/goods-contract'
import { useCharges, useTerminal } from '../../stores/terminal'
import { createTryIds } from '../../stores/try-ids'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { MoneyField } from '../../ui/money-field'
import { problemsIn } from '../../ui/problems-in'
import { amountText, count } from '../../ui/text'
import { codesText, settingsText } from '../../ui/text/later'
import { textProblem } from '../../ui/text-problem'
import { typedBasisPoints } from '../../ui/typed-numbers'
import { useAction } from '../../ui/use-action'
import { type FormProblems, useForm } from '../../ui/use-form'

const text = codesText.articles
const { problems: say } = settingsText

/** A new merchandise item defaults to the tax that the venue charges on tickets. */
function draftOf(edited: MerchandiseItem | undefined) {
  const { tax } = edited ?? useTerminal.getState().welcome?.charges ?? {}
  return {
    articleId: edited?.articleId ?? newId(),
    name: edited?.name ?? '',
    price: edited ? amountText(edited.priceMinor, edited.currency) : '',
    rate: tax ? count(tax.basisPoints / 100) : '',
    taxName: tax?.name ?? '',
  }
}
type MerchandiseDraft = ReturnType<typeof draftOf>

/** Adds a merchandise item, or changes or removes the item given in `edited`. */
export function ArticleForm(props: {
  edited: MerchandiseItem | undefined
  currency: string
  onDone(): void
}) {
  const { edited, currency, onDone } = props
  const addsTax = useCharges().addedTaxes !== undefined && !edited?.tax
  const [tries] = useState(createTryIds)
  const { field, draft, set, action, submit } = useForm({
    blank: () => draftOf(edited),
    keptAs: edited ? undefined : 'new-article',
    problemsOf: typed => problemsOf(typed, currency),
    async send(typed) {
      await tries.send(terminal.codes.setArticle, { article: articleOf(typed, currency) })
      onDone()
    },
  })
  const removal = useAction(async () => {
    await tries.send(terminal.codes.removeArticle, { articleId: draft.articleId })
    onDone()
  })
  // Receipts print only the tax name, so replace the name in case it mentions the old rate.
  const onRate = (rate: string) => set({ rate, taxName: rate.trim() && text.taxNamed(rate.trim()) })

  return (
    <Card title={edited ? text.changeTitle : text.newTitle}>
      <form
        onSubmit={submit}
        noValidate
        autoComplete="off"
        className="grid grid-cols-2 items-start gap-3 p-4"
      >
        <div className="col-span-2">
          <TextField label={text.name} {...field('name')} dir="auto" autoFocus={edited !== undefined} />
        </div>
        <MoneyField label={text.price} {...field('price')} currency={currency} />
        {addsTax ? (
          <p className="pt-6 text-ink-faint text-meta">{text.taxIsAdded}</p>
        ) : (
          <TextField
            label={text.rate}
            {...field('rate')}
            onValue={onRate}
            unit="%"
            inputMode="decimal"
            className="figures text-right"
          />
        )}
        <div className="col-span-2 grid gap-3">
          {draft.rate.trim() && <TextField label={text.taxName} {...field('taxName')} dir="auto" />}
          <FailureCallout state={action.state} />
          <FailureCallout state={removal.state} />
          <Button type="submit" kind="primary" busy={action.busy}>
            {edited ? text.save : text.add}
          </Button>
        </div>
        {edited && <Button onClick={onDone}>{text.leave}</Button>}
        {edited && (
          <Button kind="danger" busy={removal.busy} onClick={() => void removal.run()}>
            {text.remove}
          </Button>
        )}
      </form>
    </Card>
  )
}

function articleOf(
  { articleId, name, price, rate, taxName }: MerchandiseDraft,
  currency: string,
): MerchandiseItem {
  const basisPoints = typedBasisPoints(rate)
  const tax = basisPoints === undefined ? undefined : { name: taxName.trim(), basisPoints }
  return { articleId, name: name.trim(), priceMinor: typedPrice(price.trim(), currency) ?? 0, currency, tax }
}

function problemsOf({ name, price, rate, taxName }: MerchandiseDraft, currency: string): FormProblems {
  const isTaxed = rate.trim() !== ''
  return problemsIn({
    name: textProblem(article.shape.name, name, say),
    price: !typedPrice(price.trim(), currency) && codesText.problems.amount,
    rate: isTaxed && typedBasisPoints(rate) === undefined && say.rate,
    taxName: isTaxed && textProblem(article.shape.name, taxName, say),
  })
}
