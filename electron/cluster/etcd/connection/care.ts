import type { IAlarmMember as Alarm } from 'etcd3'
import { type ClusterCare, ClusterFailure, type EtcdMember } from '../model'
import { classify } from './classify'
import type { Host } from './host'
import type { Hosts } from './hosts'
import { limits } from './limits'
import { hexadecimal, statusesOf } from './members'
import { readWebSide } from './web-side'

const { bulk, defragment } = limits.deadlineMs

/** etcd's API takes ids in decimal. */
const decimal = (memberId: string): string => BigInt(`0x${memberId}`).toString()

/** @param onMembers called with each member list that is read */
export function careOf(hosts: Hosts, onMembers: (members: readonly EtcdMember[]) => void): ClusterCare {
  const hostAt = (endpoint: string): Host => {
    const host = hosts.all.find(each => each.endpoint === endpoint)
    if (!host) throw new ClusterFailure('refused', `${endpoint} is no endpoint of this connection`)
    return host
  }
  /** Sends a request to one specific member, with no fallback. */
  const at = async <T>(host: Host, send: (host: Host) => Promise<T>): Promise<T> => {
    try {
      return await send(host)
    } catch (error) {
      throw classify(error, 'write').failure
    }
  }
  const listAlarms = async (): Promise<Alarm[]> => {
    const send = (host: Host, call: object) => host.calls.maintenance.alarm({ action: 'Get' }, call)
    return (await hosts.read(send, limits.deadlineMs.read)).alarms
  }
  const members = async ({ agreed = false } = {}) => {
    // Does not require a leader: the member list is needed most when there is none.
    const send = (host: Host, call: object) =>
      host.calls.cluster.memberList({ linearizable: agreed }, { ...call, interceptors: [] })
    const answer = agreed
      ? await hosts.read(send, limits.deadlineMs.read)
      : await hosts.readOld(send, limits.deadlineMs.status)
    const all = answer.members.map(member => ({
      memberId: hexadecimal(member.ID),
      name: member.name,
      peerUrls: member.peerURLs,
      clientUrls: member.clientURLs,
      learner: member.isLearner,
    }))
    onMembers(all)
    return all
  }

  return {
    members,
    metrics: async endpoint =>
      readWebSide(endpoint, '/metrics', hostAt(endpoint).credentials, limits.deadlineMs.metrics),
    async defragment(endpoint) {
      await at(hostAt(endpoint), host =>
        host.spareDuring(() =>
          host.longCall(({ maintenance }) => maintenance.defragment({ deadline: Date.now() + defragment })),
        ),
      )
    },
    async alarms() {
      const raised = await listAlarms()
      return raised.map(({ memberID, alarm }) => ({
        memberId: hexadecimal(memberID),
        alarm: alarm.toUpperCase(),
      }))
    },
    async disarm() {
      const known = new Set((await members()).map(({ memberId }) => memberId))
      const canBeOver = ({ alarm, memberID }: Alarm) =>
        alarm.toUpperCase() === 'NOSPACE' || (memberID !== '0' && !known.has(hexadecimal(memberID)))
      for (const alarm of (await listAlarms()).filter(canBeOver))
        await hosts.write(
          (host, call) => host.calls.maintenance.alarm({ ...alarm, action: 'Deactivate' }, call),
          bulk,
        )
    },
    async moveLeader(toMemberId) {
      const statuses = await statusesOf(hosts.all)
      const leader = statuses.find(status => status.answers && status.leader)
      if (!leader) throw new ClusterFailure('unavailable', 'No member says that it leads')
      // Only the leader accepts this request.
      await at(hostAt(leader.endpoint), host =>
        host.calls.maintenance.moveLeader({ targetID: decimal(toMemberId) }, { deadline: Date.now() + bulk }),
      )
    },
    async addLearner(peerUrl) {
      const request = { peerURLs: [peerUrl], isLearner: true }
      const { member } = await hosts.write((host, call) => host.calls.cluster.memberAdd(request, call), bulk)
      return hexadecimal(member.ID)
    },
    async promote(memberId) {
      await hosts.write(
        (host, call) => host.calls.cluster.memberPromote({ ID: decimal(memberId) }, call),
        bulk,
      )
    },
    async remove(memberId) {
      await hosts.write(
        (host, call) => host.calls.cluster.memberRemove({ ID: decimal(memberId) }, call),
        bulk,
      )
    },
  }
}
