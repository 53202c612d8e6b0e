import { folded } from '../../base/folded'
import { type ConsentPurpose, purposes } from '../../customers/profile'
import { type Reading, shortened } from './reading'

export const hasDied =
  /\b(deceased|dec d|decd|died|dead|passed away|r ?i ?p|the late|^late$|ex(ecut)?ors of|estate of|verstorben|gestorben)\b/
/** If a note reports a death and otherwise contains only these words, it clearly refers to the customer. */
const besideDeath =
  /\b(sadly|has|is|now|s?he|in|on|last|year|customer|patron|recently|ist|leider|am|im|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)\w*|\d+\w*)\b/g
const somebodyElse =
  /\b(husband|wife|partner|spouse|mother|father|mum|dad|son|daughter|sister|brother|friend|(guide )?dog|cat|widow(er|ed)?|(ehe)?(mann|frau)|mutter|vater)\b/
/** Matches a note such as `Tom died` or `Mr Nance passed away`. */
const namedDead =
  /(?:\b(Mrs?|Ms|Miss|Dr|Herr|Frau)\.? )?\b(?!S?[Hh]e |Customer|Patron|Member|Sadly|Has|Now|Recently|Reported|Believed|Is |Kund|Leider)(\p{Lu}\p{Ll}+) (?:has |sadly |ist )?(?:died|passed away|deceased|verstorben|gestorben)/u
const not =
  '(no( more| further| longer)?|not|don t|dont|doesn t|doesnt|never|stop|keine?n?)( (send(ing)?|wants?|wish(es)?|like|to|be|get|receive|any|more|our|the)\\b)*'

const noRefusal =
  /\b(never|not) (unsubscribed|opted out)\b|\b(call|calls|phone|ring|contact) (before|after|between|during|at work)\b/g

/** Opt-out phrases and the consent purposes they apply to. */
const refusals: [RegExp, readonly ConsentPurpose[]][] = [
  [new RegExp(`\\b${not} (contact(ed)?|marketing|werbung)\\b|\\bopt(ed)? out\\b`), purposes],
  [
    /\b(dnc|do not use|erasure|(withdrew|withdrawn|withdraws) consent|consent withdrawn|(asked|wants) to be (removed|deleted|forgotten)|(delete|erase|remove) (\w+ )?(data|details|record))\b/,
    purposes,
  ],
  [/\b(unsub|(post|phone) only|only by (post|phone)|no e ?mail please)\b/, ['newsletter']],
  [/\b(post only|only by post)\b/, ['telephone']],
  [/\b(phone only|only by phone|no mail)\b/, ['post']],
  [/\b(e ?mails? only|only by e ?mail)\b/, ['post', 'telephone']],
  [/\b(remove\w*|take\w*|off) .*\b(mailing )?lists?\b/, ['newsletter', 'post']],
  [
    new RegExp(
      `\\b${not} (e ?mail(s|ed)|newsletters?)\\b|\\b(do not|don t|dont) e? ?mail|\\bunsubscribed?\\b`,
    ),
    ['newsletter'],
  ],
  [
    new RegExp(
      `\\b${not} (post|brochures?|mailings?)\\b|\\b(do not|don t|dont) mail|\\b((gone|moved) away|return(ed)? to sender|rts|address unknown)\\b`,
    ),
    ['post'],
  ],
  [
    new RegExp(`\\b${not} ((phone )?calls|phoned|anrufe)\\b|\\b(do not|don t|dont) (call|phone|ring)\\b`),
    ['telephone'],
  ],
]

/**
 * The purposes that a customer has opted out of, according to the notes. The manager is asked to confirm this. Any note
 * that may report someone else's death gets its own question.
 */
export function refusedInNotes(notes: readonly string[], name: string, reading: Reading): ConsentPurpose[] {
  return notes.flatMap(note => {
    const text = folded(note.replace('†', ' deceased ')).replace(noRefusal, '')
    const isDeath = hasDied.test(text)
    const [, title, named = ''] = (isDeath && namedDead.exec(note)) || []
    const isStranger = named !== '' && !` ${folded(name)} `.includes(` ${folded(named)} `)
    const saysMore = text
      .replace(new RegExp(hasDied, 'g'), '')
      .replace(besideDeath, '')
      .split(' ')
      .some(word => word && !folded(name).split(' ').includes(word))
    // A harmless phrase, such as `Dead keen on musicals` or `Takes the late bus`.
    const isPhrase = !hasDied.test(
      text.replace(/(?<!\b(is|now|believed|reported) )\bdead\b|\bthe late (?!mrs?\b|miss |ms |dr |$)/g, ''),
    )
    const mayBeOther = saysMore || title !== undefined
    if (isDeath && mayBeOther) {
      // In `Died in May, her son has the seats`, the relative is mentioned after the death.
      const isAfter =
        text.search(hasDied) < text.search(somebodyElse) &&
        !/\bthe late\b|\brip (her |his )?(husband|wife|partner)/.test(text)
      const usual = !isStranger && !isPhrase && (isAfter || !somebodyElse.test(text)) ? 'no' : 'note'
      const { answer } = reading.askAbout('noted-of-other', name, {
        about: shortened(note),
        usual,
        isInDoubt: title !== undefined,
      })
      if (answer === 'no') return purposes
    }
    const refused =
      isDeath && !mayBeOther
        ? purposes
        : refusals.flatMap(([words, those]) => (words.test(text) ? those : []))
    return refused.length > 0 && reading.ask('noted-no', `${name}: ${note}`) === 'no' ? refused : []
  })
}
