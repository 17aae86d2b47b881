import { useShallow } from 'zustand/react/shallow'
import { isRunFinished, type ToolRun, useToolRunStore } from '../../actions/store.ts'

export const CHECK_TOOL = 'check_all_guests'

/** The checks of all guests that this user has started and that are still running. */
export const useGuestCheckRuns = (): readonly ToolRun[] =>
  useToolRunStore(
    useShallow(({ runs }) =>
      [...runs.values()].filter((run) => run.tool === CHECK_TOOL && !isRunFinished(run)),
    ),
  )
