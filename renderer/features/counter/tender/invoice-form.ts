import { invoiceTo as taken } from '#shared/contract/invoices'
import { textProblem } from '../../../ui/text-problem'

/** What the cashier types of an invoice. */
export type InvoiceForm = Record<keyof typeof taken.shape, string>

export const emptyInvoice: InvoiceForm = {
  name: '',
  street: '',
  postalCode: '',
  city: '',
  country: '',
  taxId: '',
  reference: '',
}

/** What is wrong with a field: it is empty, or it takes `atMost` characters. */
type InvoiceProblem = 'missing' | { atMost: number }

const found = { missing: 'missing', tooLong: (atMost: number) => ({ atMost }) } as const

/** What is wrong with each field; none when the invoice can be issued. */
export function invoiceProblems(form: InvoiceForm): Partial<Record<keyof InvoiceForm, InvoiceProblem>> {
  const { country, ...texts } = taken.shape
  const problems: ReturnType<typeof invoiceProblems> = {}
  for (const field of Object.keys(texts) as (keyof typeof texts)[]) {
    const problem = textProblem(texts[field], form[field], found)
    if (problem) problems[field] = problem
  }
  if (!country.safeParse(form.country).success) problems.country = 'missing'
  return problems
}

/** The form as the terminal takes it. */
export function invoiceTo(form: InvoiceForm) {
  const { name, street, postalCode, city, country, taxId, reference } = form
  return {
    name: name.trim(),
    street: street.trim(),
    postalCode: postalCode.trim(),
    city: city.trim(),
    country,
    ...(taxId.trim() && { taxId: taxId.trim() }),
    ...(reference.trim() && { reference: reference.trim() }),
  }
}
