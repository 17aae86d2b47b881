import { api, get, tool } from './api.mjs'
import { until } from './clock.mjs'

export async function createSafetyData(apiKeys) {
  await api('PUT', '/api/policy', {
    protected: [{ kind: 'guest', cluster: 'lab', id: '100', why: 'Router' }],
    twoPersons: [{ kind: 'guest', tag: 'prod', why: 'Production' }],
    writesPerHour: 17,
    writesPerIncident: 4,
    requestsPerMinute: 9,
    approvalMinutes: 30,
  })
  const idempotent = {
    key: 'fixture-1',
    body: { tool: 'create_snapshot', args: { cluster: 'lab', guest: 101, name: 'fixture' } },
  }
  const options = { as: apiKeys.writer, headers: { 'idempotency-key': idempotent.key } }
  idempotent.auditId = (await api('POST', '/api/tools/execute', idempotent.body, options)).auditId
  await until('the snapshot', async () => (await get('/api/tools/runs')).length === 0)

  // Reading a task log taints a key for 15 minutes.
  const { upid } = await get(`/api/tools/runs/${idempotent.auditId}`)
  await tool('get_task_log', { cluster: 'lab', upid }, { as: apiKeys.tainted })

  const denied = { tool: 'stop_container', args: { cluster: 'lab', guest: 101 } }
  const { approval } = await api('POST', '/api/tools/execute', denied)
  await api('POST', `/api/approvals/${approval.id}/decide`, {
    decision: 'deny',
    reason: 'Not during office hours',
  })
  return { idempotent, deniedApproval: approval.id }
}
