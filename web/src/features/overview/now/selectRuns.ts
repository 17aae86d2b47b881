import type { RunView } from '../../../contract/rest.gen.ts'
import { JOB_TOOL } from '../../actions/jobs/jobCall.ts'

const MAX_RUNS = 3

/** The power banner shows these, with their stages. */
const POWER_TOOLS = new Set(['shutdown_cluster', 'start_cluster', 'run_power_plan'])

/** The changes to show, jobs first. A job stands for the calls of its user, which are usually its steps. */
export function selectRuns(runs: readonly RunView[]): readonly RunView[] {
  const jobs = runs.filter(({ tool }) => tool === JOB_TOOL)
  const others = runs.filter(
    ({ tool, tier, actor }) =>
      tier !== 'green' && !POWER_TOOLS.has(tool) && !jobs.some((job) => job.actor === actor),
  )
  return [...jobs, ...others].slice(0, MAX_RUNS)
}
