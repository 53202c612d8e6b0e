import { useState } from 'react'
import { isRefusal } from '#shared/contract/refusals'
import { basketActs, quoting, useTill } from '../../../sale/page-till'
import { basketText } from '../../../ui/text'
import { failureSentence } from '../../../ui/text/failures'
import { useFormAction } from '../../../ui/use-form-action'
import { closeTool } from './basket-tool'
import { LineForm } from './line-form'

/* A form for a voucher code. Like the other basket tools in this file, it takes one line of text. */

export function VoucherForm() {
  const [problem, setProblem] = useState<string>()
  const { state, busy, run } = useFormAction(async (code: string) => {
    try {
      const basketId = await basketActs.hold()
      if (basketId === undefined) return
      await quoting.add(basketId, code)
      closeTool()
    } catch (failure) {
      if (!isRefusal(failure, 'BAD_REQUEST')) throw failure
      setProblem(basketText.noSuchVoucher(shortened(code)))
    }
  })
  return (
    <LineForm
      label={basketText.voucherCode}
      hint={basketText.voucherHint}
      takesCodes
      action={basketText.apply}
      busy={busy}
      problem={problem ?? (state.status === 'failed' ? failureSentence(state.failure).what : undefined)}
      onType={() => setProblem(undefined)}
      onSubmit={code => {
        if (code !== '') void run(code)
      }}
    />
  )
}

/** Shortens a code to fit into a sentence. */
function shortened(code: string): string {
  return code.length > 40 ? `${code.slice(0, 40)}…` : code
}

const mostName = 80

export function AsideForm() {
  const [problem, setProblem] = useState<string>()
  const { state, busy, run } = useFormAction(async (name: string) => {
    await basketActs.putAside(name)
    closeTool()
  })
  return (
    <LineForm
      label={basketText.forWhom}
      suggested={useTill.getState().buyer?.name}
      action={basketText.putAside}
      busy={busy}
      problem={problem ?? (state.status === 'failed' ? failureSentence(state.failure).what : undefined)}
      onType={() => setProblem(undefined)}
      onSubmit={name => {
        if (name === '') setProblem(basketText.forWhomMissing)
        else if (name.length > mostName) setProblem(basketText.nameTooLong(mostName))
        else void run(name)
      }}
    />
  )
}
