import { isRunFinished, type ToolRun, useToolRunStore } from '../store.ts'
import { formatActivity } from './actionTitles.ts'

function targetsGuest({ args }: ToolRun, cluster: string, vmid: number): boolean {
  const selector = args.selector as { readonly names?: readonly unknown[] } | undefined
  return args.cluster === cluster && (args.guest === vmid || selector?.names?.includes(vmid) === true)
}

/** Describes the action that this browser is running on a guest, such as "Starting…". */
export function useRunningAction(cluster: string, vmid: number): string | null {
  return useToolRunStore(({ runs }) => {
    for (const run of runs.values()) {
      if (!isRunFinished(run) && targetsGuest(run, cluster, vmid)) {
        return formatActivity(run.title)
      }
    }
    return null
  })
}
