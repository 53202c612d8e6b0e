import { folded } from '../base/folded'
import { fitsHost, type GuestWarning, remarkIn } from './guest-cells'
import { isPlainlyHost } from './guest-shapes'

/** The folded words of a heading that merely introduces a list. */
const titleWord =
  /^((guest|gaste)?liste?|guests?|gaste|names|namen|updated?|final|new|neue|aktuelle|tonight|today|heute|abend|for|fur|the|die|our|unsere|s)$/
const hostNamed = /^(?:guests? of|gäste von) (.+)$|^(.+)['’]s guests$/i
const fullName = /^(\p{Lu}[\p{L}.'’-]* ){1,2}\p{Lu}[\p{L}'’-]+$/u
/** Folded words that suggest something other than free tickets for tonight. */
const terms =
  /\b(pay\w*|cheap|price\w*|rate|half|discount\w*|concessions?|reserves?|waiting|standby|sick|ill|out|krank|night|eve|matinee|tomorrow|morgen|zahl\w*|ermassigt\w*|warteliste|mon|tues?|wed|thu(rs?)?|fri|sat|sun|(mon|tues|wednes|thurs|fri|satur|sun)days?|(mon|diens|donners|frei|sams|sonn)tag|mittwoch)\b/

/** Words that suggest the guest may not attend. */
const answers =
  /\b(not?|unable|unavailable|cannot|can t|won t|apolog\w*|regrets?|sorry|away|absent|pending|awaiting|invited|unsure|possibl\w*|withdr\w*|nicht|keine?|absage|entschuldigt|verhindert|eingeladen|offen|unsicher)\b/
const saysTerms = (words: string) => terms.test(words) || answers.test(words)

/**
 * Whether the supposed host could instead be a day, a price or a remark. `The Sunday Times` counts as a newspaper, not a
 * day. Case is also a clue: someone who capitalises the guest's name would capitalise the host's too.
 */
export function mayBeTerms({ name, host }: { name: string; host: string }): boolean {
  const isSmall = /^(?!(the|die|der|das) )\p{Ll}\P{Lu}*$/u.test(host) && /\p{Lu}/u.test(name)
  return (isSmall || saysTerms(folded(host))) && !isPlainlyHost(host)
}

/**
 * Reads a line that ends in a colon. Unless it is the list's title or clearly a host, it produces a warning, because it
 * could be a price or another night.
 * @param title the performance's name
 */
export function readHeading(
  heading: string,
  usualHost: string,
  title: string,
): { host: string } | GuestWarning {
  const words = folded(heading)
  const rest = words.replace(folded(title), '').split(' ').filter(Boolean)
  if (rest.every(word => titleWord.test(word)) || words === folded(usualHost)) return { host: usualHost }
  const [, after, before = after] = hostNamed.exec(heading) ?? []
  const host = before ?? heading
  const isHost =
    before !== undefined ||
    isPlainlyHost(host) ||
    (fullName.test(host) && !saysTerms(words) && !/\b(list|guests|tickets)\b/.test(words))
  return isHost && fitsHost(host) && !remarkIn(heading) ? { host } : { problem: 'section' }
}
