import { expect, it } from 'vitest'
import { parseFlags } from '../../../hosts/launch/flags'
import { anotherTill } from './another-till'

it('passes the folder and nodes in the form the application expects, whatever characters they contain', () => {
  const endpoints = ['http://127.0.0.1:2379', 'http://127.0.0.1:2479']
  expect(anotherTill('/home/ines/till', { endpoints, namespace: 'ticketcd/' })).toBe(
    'npm start -- --data-dir /home/ines/till-2 --endpoints http://127.0.0.1:2379,http://127.0.0.1:2479',
  )
  const command = anotherTill('/home/ines/Box Office', { endpoints, namespace: 'opera/' })
  const asShellsSplit = [...command.matchAll(/"([^"]+)"|(\S+)/g)].map(
    ([, inQuotes, plain]) => inQuotes ?? plain,
  )
  expect(parseFlags(asShellsSplit.slice(3) as string[])).toMatchObject({
    dataDir: '/home/ines/Box Office-2',
    cluster: { endpoints, namespace: 'opera/' },
  })
})
