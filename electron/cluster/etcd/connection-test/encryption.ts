import { X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import { isIP } from 'node:net'
import { connect, type TLSSocket } from 'node:tls'
import type { Credentials } from '../access/model'
import { type Deadline, Found } from './problem'
import type { HostAndPort } from './route'

/** The first bytes that an HTTP/2 client sends: the preface and an empty SETTINGS frame (RFC 9113, 3.4). */
const greeting = Buffer.concat([
  Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n'),
  Buffer.from([0, 0, 0, 4, 0, 0, 0, 0, 0]),
])

/** Checks the certificates of both sides in a TLS handshake. @throws Found */
export async function checkCertificates(
  address: HostAndPort,
  credentials: Credentials,
  deadline: Deadline,
): Promise<void> {
  const socket = open(address, credentials)
  const silent = new Found('silent', address.host)
  try {
    await deadline.within(once(socket, 'secureConnect'), silent).catch(error => {
      if (error === silent) throw silent
      throw wasAlerted(error) ? ownCertificateProblem(credentials) : new Found('speaks-plain')
    })
    if (!socket.authorized) throw certificateProblem(socket)
    // The node checks our certificate only after our side of the handshake completes. We know that the certificate was
    // accepted once the node sends data.
    socket.write(greeting)
    const ended = once(socket, 'end').then(() => Promise.reject(new Error('ended')))
    await deadline.within(Promise.race([once(socket, 'data'), ended]), silent).catch(error => {
      // If our certificate has been revoked, the node closes the connection without a TLS alert.
      const isTurnedAway = wasAlerted(error) || (credentials.certificate !== undefined && error !== silent)
      throw isTurnedAway ? ownCertificateProblem(credentials) : new Found('not-etcd')
    })
  } finally {
    socket.destroy()
  }
}

/** Whether the port actually speaks TLS, although it was given as plain HTTP. */
export async function speaksTls(address: HostAndPort, deadline: Deadline): Promise<boolean> {
  const socket = open(address, {})
  try {
    await deadline.within(once(socket, 'secureConnect'), new Found('silent'))
    return true
  } catch (error) {
    return wasAlerted(error)
  } finally {
    socket.destroy()
  }
}

function open({ host, port }: HostAndPort, { authority, certificate, key }: Credentials): TLSSocket {
  const socket = connect({
    host,
    port,
    ALPNProtocols: ['h2'],
    ca: authority,
    cert: certificate,
    key,
    // An IP address is not allowed as a server name (RFC 6066, 3).
    ...(!isIP(host) && { servername: host }),
    // We check the result ourselves, and send nothing if the certificate is bad.
    rejectUnauthorized: false,
  })
  // Ignore errors after the test has ended.
  return socket.on('error', () => {})
}

/** The peer ended the handshake with a TLS alert, so it does speak TLS. */
const wasAlerted = (error: unknown) => /ALERT/i.test((error as NodeJS.ErrnoException).code ?? '')

const dayOf = (text: string) => new Date(text).toISOString().slice(0, 10)
/** Extracts the common name from a subject such as `CN=Orpheum\nO=…`, falling back to the whole subject. */
const nameIn = (subject: string) => /^CN=(.+)$/m.exec(subject)?.[1] ?? subject.replaceAll('\n', ', ')

function certificateProblem(socket: TLSSocket): Found {
  const shown = socket.getPeerX509Certificate()
  if (!shown) return new Found('speaks-plain')
  const { validTo, validFrom, issuer, subjectAltName = '' } = shown
  switch (socket.authorizationError as unknown as string) {
    case 'CERT_HAS_EXPIRED':
      return new Found('certificate-over', dayOf(validTo))
    case 'CERT_NOT_YET_VALID':
      return new Found('certificate-early', dayOf(validFrom))
    case 'ERR_TLS_CERT_ALTNAME_INVALID':
      return new Found(
        'other-name',
        subjectAltName.replaceAll(/(DNS|IP Address):/g, '') || nameIn(shown.subject),
      )
    default:
      return new Found('authority-unknown', nameIn(issuer))
  }
}

function ownCertificateProblem({ certificate }: Credentials): Found {
  if (certificate === undefined) return new Found('certificate-wanted')
  const { validTo, issuer } = new X509Certificate(certificate)
  return Date.parse(validTo) < Date.now()
    ? new Found('own-certificate-over', dayOf(validTo))
    : new Found('own-certificate-refused', nameIn(issuer))
}
