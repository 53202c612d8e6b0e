import { readFileSync } from 'node:fs'
import { AccessFailure, type ClusterAccess, type Credentials } from './model'
import { certificateProblem, keyProblem, type PemProblem } from './pem'

/** The cluster connection flags, in `parseArgs` format. The names match etcdctl's. */
export const accessOptions = {
  endpoints: { type: 'string' },
  cacert: { type: 'string' },
  cert: { type: 'string' },
  key: { type: 'string' },
  user: { type: 'string' },
  'password-file': { type: 'string' },
  namespace: { type: 'string' },
} as const

/** There is no password flag, because every user of the computer can see command-line arguments. */
export const accessHelp = `  --endpoints URLS   the cluster's client URLs, separated by commas (default: an embedded cluster)
  --cacert FILE      the CA certificate for its nodes (default: the CAs that this computer trusts)
  --cert FILE        this till's client certificate; give its private key with --key FILE
  --user NAME        the etcd user, with the password from --password-file FILE or TICKETCD_PASSWORD
  --namespace NAME   the prefix for every key (default: ticketcd/)
You can also set these as environment variables: TICKETCD_ENDPOINTS, TICKETCD_CACERT and so on.`

type AccessFlagValues = { readonly [name in keyof typeof accessOptions]?: string | boolean | undefined }

/**
 * Reads the cluster connection settings from the flags, falling back to the environment. Files are read immediately.
 * @throws AccessFailure naming the flag or variable, and the file
 */
export function givenAccess(
  flags: AccessFlagValues,
  environment: NodeJS.ProcessEnv = process.env,
): ClusterAccess {
  const find = (name: keyof typeof accessOptions): SourcedSetting | undefined => {
    const flag = flags[name]
    if (typeof flag === 'string') return { by: `--${name}`, text: flag }
    const variable = `TICKETCD_${name.toUpperCase().replaceAll('-', '_')}`
    const text = environment[variable]
    return text === undefined || text === '' ? undefined : { by: variable, text }
  }
  const endpoints = find('endpoints')
  const credentials = credentialsOf(find, environment)
  return {
    endpoints: endpoints ? endpointsOf(endpoints) : [],
    ...withText('namespace', find('namespace')?.text),
    ...(Object.keys(credentials).length > 0 && { credentials }),
  }
}

/** A value, and the flag or variable that supplied it. */
interface SourcedSetting {
  by: string
  text: string
}

function credentialsOf(
  find: (name: keyof typeof accessOptions) => SourcedSetting | undefined,
  environment: NodeJS.ProcessEnv,
): Credentials {
  const authority = pemOf(find('cacert'), certificateProblem)
  const [cert, key] = [find('cert'), find('key')]
  if (cert && !key) throw new AccessFailure(`${cert.by} needs --key with the matching key.`)
  if (key && !cert) throw new AccessFailure(`${key.by} needs --cert with the matching certificate.`)
  const certificate = pemOf(cert, certificateProblem)
  const username = find('user')
  const passwordFile = find('password-file')
  const password = passwordFile ? readText(passwordFile).replace(/\r?\n$/, '') : environment.TICKETCD_PASSWORD
  if (username && !password)
    throw new AccessFailure(`${username.by} needs a password, in TICKETCD_PASSWORD or by --password-file.`)
  return {
    ...withText('authority', authority),
    ...withText('certificate', certificate),
    ...withText(
      'key',
      pemOf(key, pem => keyProblem(pem, certificate)),
    ),
    ...(username && { username: username.text, password }),
  }
}

function withText<Name extends string>(name: Name, text: string | undefined): { [name in Name]?: string } {
  return text === undefined ? {} : ({ [name]: text } as { [name in Name]: string })
}

const pemSentences: Record<PemProblem, string> = {
  'not-a-certificate': 'is not a certificate in PEM form, which begins with -----BEGIN CERTIFICATE-----',
  'not-a-key': 'is not a private key in PEM form, which begins with -----BEGIN PRIVATE KEY-----',
  'key-has-passphrase':
    'is protected by a passphrase: use a key without one, in a file that only you can read',
  'not-its-key': 'does not belong to this certificate',
}

function pemOf(said: SourcedSetting | undefined, problemOf: (pem: string) => PemProblem | undefined) {
  if (!said) return undefined
  const pem = readText(said)
  const problem = problemOf(pem)
  if (problem) throw new AccessFailure(`${said.by}: ${said.text} ${pemSentences[problem]}.`)
  return pem
}

function readText({ by, text: path }: SourcedSetting): string {
  try {
    return readFileSync(path, 'utf8')
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    const why =
      code === 'ENOENT'
        ? 'does not exist'
        : code === 'EACCES'
          ? 'cannot be read by you'
          : `cannot be read: ${message}`
    throw new AccessFailure(`${by}: the file ${path} ${why}.`, { cause: error })
  }
}

function endpointsOf({ by, text }: SourcedSetting): string[] {
  return text.split(',').map(part => {
    const endpoint = part.trim()
    if (!isEndpoint(endpoint))
      throw new AccessFailure(`${by} takes URLs such as http://10.0.0.1:2379, not "${endpoint}".`)
    return endpoint
  })
}

/** Whether `text` is a node URL: `http` or `https`, a host and a port, and nothing else. */
export function isEndpoint(text: string): boolean {
  if (!URL.canParse(text)) return false
  const { protocol, username, pathname, search, hash } = new URL(text)
  const isBare = !username && pathname === '/' && !search && !hash
  // Test the text, because `URL` drops the default port of a scheme.
  return (protocol === 'http:' || protocol === 'https:') && /:\d+\/?$/.test(text) && isBare
}
