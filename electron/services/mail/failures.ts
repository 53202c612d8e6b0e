import type { MailCause, MailProblem, MailServer } from '#shared/mail/mail'

/** The house's server as a till uses it. */
export type Server = MailServer & { mailPassword?: string | undefined }

/** What nodemailer and imapflow say about a failure. */
export interface Failure extends Error {
  code?: string | undefined
  command?: string | undefined
  /** The status of an SMTP server's answer. */
  responseCode?: number | undefined
  response?: unknown
  authenticationFailed?: boolean
}

/** Puts a failure into words that the screens have a sentence for. */
export function problemOf(failure: Failure): MailProblem {
  const words = typeof failure.response === 'string' ? failure.response : failure.message
  return { cause: causeOf(failure), answer: oneLine(words) }
}

export const oneLine = (words: string): string => words.replace(/\s+/g, ' ').trim().slice(0, 500)

function causeOf({ code = '', command, responseCode, message, response, ...more }: Failure): MailCause {
  if (code === 'EAUTH' || more.authenticationFailed || responseCode === 530) return 'sign-in'
  if (responseCode === undefined && /certificate|altnames/i.test(message)) return 'certificate'
  if (code === 'ETLS' || (responseCode === undefined && /SSL|TLS/.test(message))) return 'no-encryption'
  if (code === 'EDNS' || /ENOTFOUND|EAI_AGAIN/.test(message)) return 'unknown-host'
  if (/TIMEOUT|TIMEDOUT/i.test(code)) return 'no-answer'
  if (responseCode === undefined) return 'unreachable'
  if (responseCode < 500) return 'later'
  if (command === 'DATA') return 'content'
  // Many servers say only at the recipient that they do not serve this sender. The address is not to blame then.
  const isAboutUs = /relay|authenticat|sender/i.test(String(response).replace(/\S+@\S+/g, ''))
  return command === 'RCPT TO' && !isAboutUs ? 'recipient' : 'sender'
}

/** The server's certificate is always checked: against the house's own, if there is one. */
export const trustOf = ({ certificate }: Server) => (certificate ? { ca: certificate } : {})
