import { useEffect } from 'react'
import { getRun } from './api.ts'
import type { ToolCallResponse } from '../../contract/rest.gen.ts'
import { type Asked, useAnswer } from '../../hooks/useAnswer.ts'

const PAUSE = 1_000

/** How a run stands, read again until it has ended or is not known. */
export function useRunStatus(auditId: string): Asked<ToolCallResponse> {
  const asked = useAnswer(`run ${auditId}`, () => getRun(auditId))
  const { value, refusal, busy, reload } = asked
  const goesOn = !busy && value?.outcome === 'running' && refusal?.status !== 404
  useEffect(() => {
    if (!goesOn) {
      return
    }
    const again = setTimeout(reload, PAUSE)
    return () => clearTimeout(again)
  }, [goesOn, reload])
  return asked
}
