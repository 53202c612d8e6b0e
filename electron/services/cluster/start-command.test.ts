import { expect, it } from 'vitest'
import { startCommand } from './members-elsewhere'

const memberNamed = (name: string) => ({
  memberId: name,
  name,
  peerUrls: [`http://${name}:2380`],
  clientUrls: [],
  learner: false,
})

it.each([
  [['node-1', 'node-2'], 'node-3'],
  [['node-1', 'node-3'], 'node-2'],
  [['node-2', 'foyer'], 'node-1'],
])('with existing members %j, gives a new member the unique name %s', (names, name) => {
  const command = startCommand('http://bar:2380', names.map(memberNamed))
  expect(command).toContain(`--name ${name} --data-dir ${name}.etcd`)
  expect(command).toContain(`,${name}=http://bar:2380`)
})

it('gives it the same quota as the other nodes, and certificates if they use TLS', () => {
  expect(startCommand('http://bar:2380', [memberNamed('node-1')], 4e9)).toMatch(
    /--quota-backend-bytes 4000000000$/,
  )
  const encrypted = startCommand('https://bar:2380', [memberNamed('node-1')])
  for (const flag of ['--cert-file', '--peer-cert-file', '--peer-trusted-ca-file', '--client-cert-auth'])
    expect(encrypted).toContain(`${flag} `)
})
