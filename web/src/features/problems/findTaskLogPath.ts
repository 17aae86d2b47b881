import type { Problem } from '../../contract/rest.gen.ts'
import { taskLogPath } from '../clusters/healthStore.ts'
import { getOwnCluster } from './problemDisplay.ts'

/** The log of the Proxmox task that shows a problem. */
export function findTaskLogPath(problem: Problem): string | null {
  const cluster = getOwnCluster(problem)
  return cluster === null || !problem.taskId ? null : taskLogPath(cluster, problem.taskId)
}
