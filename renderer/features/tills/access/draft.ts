import type { WantedAccess } from '#shared/tills/access-contract'
import { accessText } from '../../../ui/text/later'

const text = accessText.form

/** The raw text of the form's fields. */
export interface AccessDraft {
  endpoints: string
  namespace: string
  username: string
  password: string
  authority: string
  certificate: string
  key: string
}

export const emptyDraft: AccessDraft = {
  endpoints: '',
  namespace: 'ticketcd/',
  username: '',
  password: '',
  authority: '',
  certificate: '',
  key: '',
}

export type AccessProblems = Partial<Record<keyof AccessDraft, string>>

const endpointsIn = (typed: string) => typed.split(/[\s,]+/).filter(endpoint => endpoint !== '')
const isEndpoint = (endpoint: string) =>
  /^https?:\/\/[^/\s?#@]+:\d+\/?$/.test(endpoint) && URL.canParse(endpoint)

/** The draft's validation errors, by field. Only the connection test can show whether the settings work. */
export function problemsIn({ endpoints, namespace, username, password }: AccessDraft): AccessProblems {
  const addresses = endpointsIn(endpoints)
  return {
    ...((addresses.length === 0 || !addresses.every(isEndpoint)) && { endpoints: text.wrongEndpoints }),
    ...(namespace === '' && { namespace: text.wrongNamespace }),
    ...(username !== '' && password === '' && { password: text.noPassword }),
    ...(username === '' && password !== '' && { username: text.noUsername }),
  }
}

/** Converts the draft to the terminal's format, omitting empty fields. */
export function accessFrom({ endpoints, namespace, ...credentials }: AccessDraft): WantedAccess {
  const given = Object.entries(credentials).filter(([, value]) => value !== '')
  return { endpoints: endpointsIn(endpoints), namespace, ...Object.fromEntries(given) }
}
