import { expect, it } from 'vitest'
import { account } from '../../tools/testing/mail-server/configuration'
import { startProvider } from '../../tools/testing/mail-server/provider'
import type { Server } from './failures'
import { openSmtp } from './smtp'

function senderTo(server: Server) {
  const smtp = openSmtp()
  const content = async () => Buffer.from('Subject: Hello\r\n\r\nHello\r\n')
  const handover = { content, silenceMs: 20_000, signal: new AbortController().signal }
  return (address = 'nora@example.test') =>
    smtp.handOver({ ...server, mailPassword: account.password }, { ...handover, address })
}

it.each([
  ['DATA', '550 5.4.5 Daily user sending limit exceeded', 'waiting', 'limit'],
  ['.', '552 You are over your relay quota of 500', 'waiting', 'limit'],
  ['.', '554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException', 'waiting', 'limit'],
  ['RCPT', '450 4.7.1 Error: too much mail', 'waiting', 'limit'],
  ['AUTH', '454 4.7.0 Try again later', 'waiting', 'limit'],
  ['.', '554 5.2.252 SendAsDenied', 'waiting', 'sender'],
  ['RCPT', '554 5.7.1 Client host rejected', 'waiting', 'sender'],
  ['RCPT', '550 5.1.8 Access denied', 'waiting', 'sender'],
  ['AUTH', '534 5.7.9 Application-specific password required', 'waiting', 'app-password'],
  ['AUTH', '550 5.7.30 Basic authentication is not supported', 'waiting', 'no-passwords'],
  ['AUTH', '535 5.7.139 SmtpClientAuthentication is disabled', 'waiting', 'no-passwords'],
  ['RCPT', '452 4.2.2 Over quota', 'waiting', 'later'],
  ['RCPT', '450 4.7.1 Greylisted', 'waiting', 'later'],
  ['RCPT', '552 5.2.2 Over quota', 'bounced', 'recipient'],
  ['RCPT', '550 5.1.1 User unknown in relay recipient table', 'bounced', 'recipient'],
  ['RCPT', '550 <limit@example.test> is unknown', 'bounced', 'recipient'],
  ['.', '552 Message size exceeds the limit', 'bounced', 'content'],
  ['.', '554 5.7.1 Rejected as spam', 'bounced', 'content'],
])('classifies the reply to %s, “%s”, as %s: %s', async (command, answer, state, cause) => {
  using provider = await startProvider()
  provider.refuses = line => line.startsWith(command) && answer
  expect(await senderTo(provider.settings)()).toEqual({ state, problem: { cause, answer } })
})

it('keeps its connection after a bad address, and reconnects only when the server requires it', async () => {
  using provider = await startProvider()
  provider.perConnection = 4
  provider.refuses = line => line.includes('nobody') && '550 5.1.1 Unknown'
  const send = senderTo(provider.settings)
  for (const name of ['a', 'nobody', 'b', 'c']) await send(`${name}@example.test`)
  expect(provider.connections).toBe(1)
  expect(await send()).toEqual({ state: 'sent' })
  provider.hangUp()
  expect(await send()).toEqual({ state: 'sent' })
  expect([provider.connections, provider.taken.length]).toEqual([3, 5])
})
