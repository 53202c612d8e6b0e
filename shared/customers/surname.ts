import { folded } from '../base/folded'

/** A space, unless it follows a Gaelic prefix, which is part of the surname. */
const betweenNames = /(?<!\s(?:Ó|Ní|Uí|Mac|Mc|Nic))\s+/

/** A name as a list from A to Z has it: `Ada Lovelace` is `Lovelace, Ada`. One with a comma, or like `Radio 1`, stays as it was typed. */
export function surnameFirst(name: string): string {
  const words = name.trim().split(betweenNames)
  return /,|\s\d+\s*$/.test(name) || words.length < 2
    ? words.join(' ')
    : `${words.at(-1)}, ${words.slice(0, -1).join(' ')}`
}

type Named = { name?: string | undefined }

const filedAs = (name: string) => folded(surnameFirst(name).replace(/['’]/g, ''))

/** Sorts people by surname, whatever its accents. Those without a name come last. */
export const bySurname = ({ name: one }: Named, { name: other }: Named): number =>
  one && other ? filedAs(one).localeCompare(filedAs(other)) : Number(!one) - Number(!other)
