import { expect, it } from 'vitest'
import type { EtcdMember } from '../model'
import { followMembers } from './follow-members'

const member = (url: string, learner = false): EtcdMember => ({
  memberId: url,
  name: url,
  peerUrls: [],
  learner,
  clientUrls: [url, url.replace('http:', 'https:')],
})

it('follows membership changes if it was given exactly the members’ advertised URLs', () => {
  const follow = followMembers(['http://a:1', 'http://b:1'])
  expect(follow([member('http://b:1'), member('http://a:1')])).toEqual(['http://b:1', 'http://a:1'])
  expect(follow([member('http://a:1'), member('http://c:1'), member('http://d:1', true)])).toEqual([
    'http://a:1',
    'http://c:1',
  ])
})

it('keeps the given endpoints otherwise', () => {
  const follow = followMembers(['http://balancer:1'])
  expect(follow([member('http://a:1')])).toBeUndefined()
  expect(follow([member('http://balancer:1')])).toBeUndefined()
})
