import { folded } from '../base/folded'

/** A space, unless it follows a Gaelic prefix, which is part of the surname. */
const betweenNames = /(?<!^Ó|\s(?:[ÓO]['’]?|N[íi]|U[íi]|Mac|Mc|Nic|Mhic))\s+/i
/** What follows a name and is no surname: a remark, companions, or letters such as `Jr.` */
const afterName =
  /\s+[([].*|\s[-–/]\s.*|\s\+\s*\d.*|\s(?:[+&]|and|und) (?:[Ff]amil(?:y|ie)|[Gg]uests?|Begleitung)$|,?\s(?:[JjSs]n?r\.?|jun\.|sen\.|II|III|IV|[OMC]BE|TD|MP|PhD)(?:[\s,].*|$)/

export const bareName = (name: string) => name.trim().replace(afterName, '').trimEnd()

/** A name as a list from A to Z has it: `Ada Lovelace` is `Lovelace, Ada`. One with a comma, or like `Radio 1`, stays as it was typed. */
export function surnameFirst(name: string): string {
  const whole = name.trim()
  const bare = bareName(whole)
  const words = bare.split(betweenNames)
  const filed =
    /,|\s\d+$/.test(bare) || words.length < 2
      ? words.join(' ')
      : `${words.at(-1)}, ${words.slice(0, -1).join(' ')}`
  return filed + whole.slice(bare.length)
}

type Named = { name?: string | undefined }

const filedAs = (name: string) => folded(surnameFirst(name).replace(/['’]/g, ''))

/** Sorts people by surname, whatever its accents. Those without a name come last. */
export const bySurname = ({ name: one }: Named, { name: other }: Named): number =>
  one && other ? filedAs(one).localeCompare(filedAs(other)) : Number(!one) - Number(!other)
