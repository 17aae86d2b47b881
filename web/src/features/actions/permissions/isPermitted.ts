import type { ToolCallResponse } from '../../../contract/rest.gen.ts'

/** Whether the gate would run the planned call, at once or after a confirmation. */
export const isPermitted = ({ verdict }: ToolCallResponse) =>
  verdict.startsWith('ALLOW') || verdict.startsWith('NEEDS')
