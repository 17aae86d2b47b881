// Jobs that have ended, and the guests that a job created.
import { api, get, runApproved, startApproved } from './api.mjs'
import { until } from './clock.mjs'
import { callProxmox } from './simulator.mjs'

export const JOB_FIELDS =
  'args report. id title status startedAt steps. number tool state summary~'

export const step = (tool, args) => ({ tool, args })
export const createJob = (title, ...steps) => ({ title, cluster: 'lab', steps })

/** Returns the job's ID once the step is running. */
export async function startJob(job, runningStep) {
  const approval = await startApproved('run_job', job, { decisionHeaders: { prefer: 'respond-async' } })
  const id = await until('the job', async () => (await get(`/api/approvals/${approval}`)).run)
  await until(`step ${runningStep} of the job`, async () => {
    const { report } = await get(`/api/jobs/${id}`)
    return report.steps[runningStep - 1].state === 'running'
  })
  return id
}

/** Leaves a job that can be undone, one that was undone, its undo, and one that was cancelled in its second step. */
export async function runJobs(simulator) {
  const getMemory = async () => (await callProxmox(simulator, 'GET', '/nodes/pve3/lxc/106/config')).memory
  const undoable = { vmid: 106, memoryBefore: Number(await getMemory()), memoryAfter: 3072 }
  const grow = step('update_guest', { guest: undoable.vmid, memory_mib: undoable.memoryAfter })
  const pause = (seconds) => step('wait_seconds', { seconds })
  undoable.id = await runApproved('run_job', createJob('More memory for files', grow, pause(1)))

  const tag = step('update_guest', { guest: 105, tags: ['spare'] })
  const snapshot = step('create_snapshot', { guest: 105, name: 'tagged' })
  const undone = await runApproved('run_job', createJob('Tag spare', tag, snapshot))
  const { undo } = (await get(`/api/jobs/${undone}`)).report
  const reversal = await runApproved(undo.tool, undo.args)

  const shrink = step('update_guest', { guest: 105, memory_mib: 1024 })
  const start = step('start_vm', { guest: 105 })
  const stopped = await startJob(createJob('Shrink spare', shrink, pause(3600), start), 2)
  await api('POST', `/api/tools/runs/${stopped}/cancel`)
  await until('the job to stop', async () => (await get(`/api/jobs/${stopped}`)).report.status === 'stopped')
  return { ids: [undoable.id, undone, reversal, stopped], undoable }
}
