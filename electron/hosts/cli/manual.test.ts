import { expect, it } from 'vitest'
import { checkoutCommands } from '../../tools/checkout-commands'
import { manual } from '../../tools/testing/cli'
import { installedCommands } from './run'

const rowOf = (name: string) => new RegExp(`^\\| \`${name}[ \`].*`, 'm').exec(manual())?.[0] ?? ''

it('the manual has a row for every command', () => {
  expect(Object.keys(checkoutCommands).filter(name => rowOf(name) === '')).toEqual([])
})

it.each(Object.entries(installedCommands))(
  'the manual lists exactly the flags of %s',
  async (name, { load }) => {
    const flags = Object.keys((await load()).options).map(flag => `--${flag}`)
    expect(new Set(rowOf(name).match(/--[a-z-]+/g))).toEqual(new Set(flags))
  },
)
