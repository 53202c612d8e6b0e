const CENSORED = '[redacted]'

/** A field whose name contains one of these words never reaches the disk, however deeply it is nested. */
const SECRET_WORDS = new Set([
  'authorization',
  'cookie',
  'credential',
  'credentials',
  'hash',
  'passphrase',
  'password',
  'pin',
  'secret',
  'token',
])

/** Secrets embedded in text: a token or password in a URL, a password hash, or a private key. */
const SECRET_TEXTS: readonly [pattern: RegExp, replacement: string][] = [
  [/\b(token|password|secret)=[^&\s"'#]+/gi, `$1=${CENSORED}`],
  [/\$argon2(?:id|i|d)\$[^\s"']+/g, CENSORED],
  [/\b(https?|wss?):\/\/[^/\s:@]+:[^/\s@]+@/gi, `$1://${CENSORED}@`],
  [/-----BEGIN [A-Z ]*PRIVATE KEY-----[\s\S]*?(-----END [A-Z ]*PRIVATE KEY-----|$)/g, CENSORED],
]

/** Splits a field name into words: `passwordHash`, `password_hash` and `user.password-hash` all contain `password`. */
function wordsOf(name: string): string[] {
  return name
    .replace(/([a-z0-9])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .split(/[^a-z0-9]+/)
}

const isSecret = (name: string) => wordsOf(name).some(word => SECRET_WORDS.has(word))

/** `text` without the secrets that a pattern can recognise. */
export function redactText(text: string): string {
  return SECRET_TEXTS.reduce((rest, [pattern, replacement]) => rest.replace(pattern, replacement), text)
}

/** Redacts a finished JSON line, so that every value is covered, however it got into the line. */
export function redactLine(line: string): string {
  const redacted: unknown = JSON.parse(line, (name, value: unknown) => {
    if (isSecret(name)) return CENSORED
    return typeof value === 'string' ? redactText(value) : value
  })
  return `${JSON.stringify(redacted)}\n`
}
