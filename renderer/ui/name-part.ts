import { folded } from '#shared/base/folded'

/** What a user has named, as a part of a file's name: `the-salt-road`. Empty if it has neither letter nor digit. */
export function namePartOf(name = ''): string[] {
  const part = [...folded(name).normalize().replaceAll(' ', '-')].slice(0, 50).join('')
  return part ? [part] : []
}
