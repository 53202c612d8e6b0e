import { folded } from '#shared/base/folded'

/** Turns a user-defined name into part of a file name: `the-salt-road`. Empty if the name has no letters or digits. */
export function namePartOf(name = ''): string[] {
  const part = [...folded(name).normalize().replaceAll(' ', '-')].slice(0, 50).join('')
  return part ? [part] : []
}
