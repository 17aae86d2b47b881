import { useEffect, useEffectEvent } from 'react'
import { isRunFinished, type ToolRun, useToolRunStore } from '../store.ts'

/** Calls `callback` when a run that was started in this browser finishes and matches `filter`. */
export function useOnToolRunFinished(
  callback: (runs: readonly ToolRun[]) => void,
  filter: (run: ToolRun) => boolean = () => true,
): void {
  const onFinished = useEffectEvent((runs: readonly ToolRun[]) => {
    if (runs.some(filter)) {
      callback(runs.filter(filter))
    }
  })
  useEffect(
    () =>
      useToolRunStore.subscribe(({ runs }, previous) =>
        onFinished(
          [...runs.values()].filter((run) => isRunFinished(run) && previous.runs.get(run.id) !== run),
        ),
      ),
    [],
  )
}
