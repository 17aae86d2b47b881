import type { Problem } from '../../contract/rest.gen.ts'
import { taskLogPath } from '../clusters/healthStore.ts'
import { getOwnCluster } from './problemDisplay.ts'

export const isTaskId = (text: string): boolean => text.startsWith('UPID:')

/** The log of the Proxmox task that a problem's evidence names. */
export function findTaskLogPath(problem: Problem): string | null {
  const cluster = getOwnCluster(problem)
  const upid = problem.evidence.find(({ seen }) => isTaskId(seen))?.seen
  return cluster === null || upid === undefined ? null : taskLogPath(cluster, upid)
}
