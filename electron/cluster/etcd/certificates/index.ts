import { createPrivateKey, createPublicKey, KeyObject, webcrypto, X509Certificate } from 'node:crypto'
import { isIP, isIPv4 } from 'node:net'
import { BitString, Integer, OctetString, Utf8String } from 'asn1js'
import {
  AttributeTypeAndValue,
  BasicConstraints,
  Certificate,
  Extension,
  ExtKeyUsage,
  GeneralName,
  GeneralNames,
  Time,
  TimeType,
} from 'pkijs'

/** A certificate and its private key, both PEM. */
export interface KeyPair {
  certificate: string
  key: string
}

export interface Validity {
  /** Default: now. A computer rejects the certificate if its clock shows an earlier time. */
  from?: Date | undefined
  until: Date
}

/** Creates a certificate authority for nodes and tills. @param name the issuer name shown to users */
export function makeAuthority(name: string, validity: Validity): Promise<KeyPair> {
  return make({ name, validity, usage: [keyCertSign, crlSign], extensions: [isAuthority()] })
}

/**
 * Creates a node's certificate. An etcd node also acts as a client of its peers.
 * @param hosts the node's host names and addresses (at least one)
 */
export function makeNodeCertificate(
  authority: KeyPair,
  hosts: readonly [string, ...string[]],
  validity: Validity,
): Promise<KeyPair> {
  const extensions = [isFor(serverAuth, clientAuth), reachedBy(hosts)]
  return make({ name: hosts[0], validity, authority, usage: [digitalSignature], extensions })
}

/** Creates a self-signed certificate. Clients pin its fingerprint and ignore its validity dates. */
export function makeOwnCertificate(): Promise<KeyPair> {
  const validity = { until: new Date('2199-01-01') }
  return make({
    name: 'TickETCD Box Office',
    validity,
    usage: [digitalSignature],
    extensions: [isFor(serverAuth, clientAuth)],
  })
}

/** Creates a till's client certificate. @param username the etcd user that the till acts as if it gives no password */
export function makeTillCertificate(
  authority: KeyPair,
  username: string,
  validity: Validity,
): Promise<KeyPair> {
  return make({
    name: username,
    validity,
    authority,
    usage: [digitalSignature],
    extensions: [isFor(clientAuth)],
  })
}

/**
 * Like `makeTillCertificate`, for a till that does not share its private key.
 * @param publicKey a PEM-encoded P-256 key
 * @returns the certificate
 */
export async function certifyTill(
  authority: KeyPair,
  publicKey: string,
  username: string,
  validity: Validity,
): Promise<string> {
  const bytes = createPublicKey(publicKey).export({ type: 'spki', format: 'der' })
  const request = {
    name: username,
    validity,
    authority,
    usage: [digitalSignature],
    extensions: [isFor(clientAuth)],
  }
  return certify(
    request,
    await subtle.importKey('spki', bytes, algorithm, true, ['verify']),
    await keyOf(authority),
  )
}

// Object identifiers and bit flags from RFC 5280, 4.2.1.
const commonName = '2.5.4.3'
const serverAuth = '1.3.6.1.5.5.7.3.1'
const clientAuth = '1.3.6.1.5.5.7.3.2'
const digitalSignature = 0x80
const keyCertSign = 0x04
const crlSign = 0x02

interface CertificateRequest {
  name: string
  validity: Validity
  /** Default: self-signed. */
  authority?: KeyPair
  usage: readonly number[]
  extensions: readonly Extension[]
}

/** An elliptic-curve key takes 10 ms to generate, compared with a second for RSA, and every etcd version accepts it. */
const algorithm = { name: 'ECDSA', namedCurve: 'P-256' }
const { subtle } = webcrypto

async function make(request: CertificateRequest): Promise<KeyPair> {
  const keys = await subtle.generateKey(algorithm, true, ['sign', 'verify'])
  const signer = request.authority ? await keyOf(request.authority) : keys.privateKey
  return {
    certificate: await certify(request, keys.publicKey, signer),
    key: KeyObject.from(keys.privateKey).export({ type: 'pkcs8', format: 'pem' }).toString(),
  }
}

type CertificateKey = webcrypto.CryptoKey

/** @returns the PEM-encoded certificate for `publicKey` */
async function certify(
  { name, validity, authority, usage, extensions }: CertificateRequest,
  publicKey: CertificateKey,
  signer: CertificateKey,
): Promise<string> {
  const issuer = authority && Certificate.fromBER(new X509Certificate(authority.certificate).raw)
  const certificate = new Certificate()
  certificate.version = 2
  certificate.serialNumber = new Integer({ valueHex: serialNumber() })
  certificate.subject.typesAndValues.push(
    new AttributeTypeAndValue({ type: commonName, value: new Utf8String({ value: name }) }),
  )
  certificate.issuer = issuer?.subject ?? certificate.subject
  certificate.notBefore = timeOf(validity.from ?? new Date())
  certificate.notAfter = timeOf(validity.until)
  certificate.extensions = [usedTo(usage), ...extensions]
  await certificate.subjectPublicKeyInfo.importKey(publicKey)
  await certificate.sign(signer, 'SHA-256')
  return new X509Certificate(Buffer.from(certificate.toSchema(true).toBER())).toString()
}

/** Certificates use two-digit years before 2050, four-digit years from then on, and whole seconds (RFC 5280, 4.1.2.5). */
function timeOf(moment: Date): Time {
  const type = moment.getUTCFullYear() < 2050 ? TimeType.UTCTime : TimeType.GeneralizedTime
  return new Time({ type, value: new Date(moment.getTime() - moment.getUTCMilliseconds()) })
}

/** A positive number with 62 random bits. */
function serialNumber(): ArrayBuffer {
  const bytes = webcrypto.getRandomValues(new Uint8Array(8))
  bytes[0] = ((bytes[0] ?? 0) & 0x3f) | 0x40
  return bytes.buffer
}

function keyOf({ key }: KeyPair) {
  const bytes = createPrivateKey(key).export({ type: 'pkcs8', format: 'der' })
  return subtle.importKey('pkcs8', bytes, algorithm, false, ['sign'])
}

const isAuthority = () =>
  new Extension({
    extnID: '2.5.29.19',
    critical: true,
    extnValue: new BasicConstraints({ cA: true }).toSchema().toBER(),
  })

const usedTo = (usage: readonly number[]) =>
  new Extension({
    extnID: '2.5.29.15',
    critical: true,
    extnValue: new BitString({
      valueHex: new Uint8Array([usage.reduce((all, bit) => all | bit, 0)]).buffer,
    }).toBER(),
  })

const isFor = (...keyPurposes: string[]) =>
  new Extension({ extnID: '2.5.29.37', extnValue: new ExtKeyUsage({ keyPurposes }).toSchema().toBER() })

function reachedBy(hosts: readonly string[]): Extension {
  const names = hosts.map(host => {
    if (!isIP(host)) return new GeneralName({ type: 2, value: host })
    return new GeneralName({ type: 7, value: new OctetString({ valueHex: addressBytes(host) }) })
  })
  return new Extension({ extnID: '2.5.29.17', extnValue: new GeneralNames({ names }).toSchema().toBER() })
}

function addressBytes(address: string): ArrayBuffer {
  if (isIPv4(address)) return new Uint8Array(address.split('.').map(Number)).buffer
  // `URL` normalises an IPv6 address so that it contains at most one `::`.
  const [before = [], after = []] = new URL(`http://[${address}]`).hostname
    .slice(1, -1)
    .split('::')
    .map(part => (part === '' ? [] : part.split(':').map(word => Number.parseInt(word, 16))))
  const words = [...before, ...Array<number>(8 - before.length - after.length).fill(0), ...after]
  return new Uint8Array(words.flatMap(word => [word >> 8, word & 0xff])).buffer
}
