import { expect, it } from 'vitest'
import { roleCommands } from './role-commands'

it('grants one user access to one venue’s keys, whatever their names', () => {
  expect(roleCommands('ticketcd/', 'till').split('\n')).toEqual([
    'etcdctl role add box-office',
    'etcdctl role grant-permission box-office readwrite ticketcd/ --prefix=true',
    'etcdctl user add till',
    'etcdctl user grant-role till box-office',
  ])
  expect(roleCommands("King's $HOME/", 'till')).toContain(`readwrite 'King'\\''s $HOME/' --prefix=true`)
})
