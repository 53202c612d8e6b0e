import type { MailCause, MailProblem, MailServer } from '#shared/mail/mail'

/** The venue's mail server, with the password that this till uses. */
export type Server = MailServer & { mailPassword?: string | undefined }

/** The error fields provided by nodemailer and imapflow. */
export interface SmtpError extends Error {
  code?: string | undefined
  command?: string | undefined
  /** The SMTP reply code. */
  responseCode?: number | undefined
  response?: unknown
  authenticationFailed?: boolean
}

/** Maps a failure to a problem that the UI has a message for. */
export function problemOf(failure: SmtpError): MailProblem {
  const words = typeof failure.response === 'string' ? failure.response : failure.message
  return { cause: causeOf(failure), answer: oneLine(words) }
}

export const oneLine = (words: string): string => words.replace(/\s+/g, ' ').trim().slice(0, 500)

function causeOf(failure: SmtpError): MailCause {
  const { code = '', responseCode, message, authenticationFailed } = failure
  if (responseCode !== undefined)
    return code === 'ETLS' ? 'no-encryption' : causeOfAnswer(failure, responseCode)
  if (code === 'EAUTH' || authenticationFailed) return 'sign-in'
  if (/certificate|altnames/i.test(message)) return 'certificate'
  if (code === 'ETLS' || /SSL|TLS/.test(message)) return 'no-encryption'
  if (code === 'EDNS' || /ENOTFOUND|EAI_AGAIN/.test(message)) return 'unknown-host'
  return /TIMEOUT|TIMEDOUT/i.test(code) ? 'no-answer' : 'unreachable'
}

export const withoutAddresses = (words: string): string => words.replace(/\S+@\S+/g, '…')

/** Enhanced status codes (RFC 3463) that mean the same at every stage of the SMTP session. The first digit is omitted. */
const statuses: Partial<Record<string, MailCause>> = {
  '1.7': 'sender',
  '1.8': 'sender',
  '1.90': 'limit',
  '2.3': 'content',
  '2.252': 'sender',
  '3.4': 'content',
  '4.5': 'limit',
  '7.8': 'sign-in',
  '7.9': 'app-password',
  '7.30': 'no-passwords',
}

/** Determines whether the problem is with this message or the venue's account. Uses the response text if the status is vague. */
function causeOfAnswer({ code, command = '', response }: SmtpError, reply: number): MailCause {
  const words = withoutAddresses(String(response))
  const [, status = ''] = /^\d{3}[ -]#?[45]\.(\d+\.\d+)/.exec(words) ?? []
  const isForNow = reply < 500
  const known = statuses[status]
  if (known && (known === 'limit' || !isForNow)) return known
  if (/authentication is (disabled|not supported)/i.test(words)) return 'no-passwords'
  const isOfReader =
    /^(1\.([1236]|10)|2\.[12])$/.test(status) || /mailbox.*(full|quota)|user.*over quota/i.test(words)
  if (command === 'RCPT TO' && isOfReader && !/sender/i.test(words)) return isForNow ? 'later' : 'recipient'
  if (!isForNow && /\bsize\b|too (large|big|long)/i.test(words)) return 'content'
  if (/quota|limit|too (many|much)|\brate\b|per (hour|day)|throttl/i.test(words)) return 'limit'
  const hasNamedReader = command === 'RCPT TO' || command === 'DATA'
  if (isForNow) return hasNamedReader && reply !== 421 ? 'later' : 'limit'
  if (code === 'EAUTH' || reply === 530) return 'sign-in'
  // Many servers do not reject a sender until the recipient or the message has been sent.
  if (!hasNamedReader || /relay|authenticat|sender|client|send ?as|suspended/i.test(words)) return 'sender'
  const isPolicy = status.startsWith('7.')
  if (command === 'DATA')
    return isPolicy && !/content|spam|virus|attachment/i.test(words) ? 'sender' : 'content'
  return isPolicy && !/recipient/i.test(words) ? 'sender' : 'recipient'
}

/** The server's certificate is always verified. If the venue has configured its own certificate, that one is trusted instead. */
export const trustOf = ({ certificate }: Server) => (certificate ? { ca: certificate } : {})
