import type { ToolCallRequest } from '../api.ts'

export const JOB_TOOL = 'run_job'

const SCHEDULE_TOOL = 'create_schedule'

/** Replaces the title of an edited job, which can name a step that no longer runs. */
const EDITED_TITLE = 'Edited job'

type Arguments = ToolCallRequest['args']

export interface Job {
  /** Untrusted text, as it is in the arguments. */
  readonly title: string
  readonly steps: readonly ToolCallRequest[]
}

const isObject = (value: unknown): value is Arguments =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

const isStep = (value: unknown): value is ToolCallRequest =>
  isObject(value) && typeof value.tool === 'string' && isObject(value.args)

/** Returns null for anything but a JSON object, such as a plan's arguments that the server has truncated. */
export function parseArguments(json: string): Arguments | null {
  try {
    const value: unknown = JSON.parse(json)
    return isObject(value) ? value : null
  } catch {
    return null
  }
}

/** Returns the job that a call runs or schedules, or null. */
export function readJob(tool: string, args: unknown): Job | null {
  if (!isObject(args)) {
    return null
  }
  if (tool === SCHEDULE_TOOL) {
    return args.tool === JOB_TOOL ? readJob(JOB_TOOL, args.args) : null
  }
  const { title, steps } = args
  const isJob = tool === JOB_TOOL && typeof title === 'string' && Array.isArray(steps) && steps.every(isStep)
  return isJob ? { title, steps } : null
}

/** Returns the arguments of a call that runs or schedules a job, with other steps. */
export const withSteps = ({ tool, args }: ToolCallRequest, steps: Job['steps']): Arguments =>
  tool === SCHEDULE_TOOL
    ? { ...args, args: withSteps({ tool: JOB_TOOL, args: args.args as Arguments }, steps) }
    : { ...args, title: EDITED_TITLE, steps }

/** Writes out line breaks and invisible characters, as the server does in a plan. For text from parsed JSON. */
export const escapeText = (text: string): string =>
  text.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, (character) =>
    character === '\n' ? '\\n' : `\\u{${character.codePointAt(0)?.toString(16).toUpperCase()}}`,
  )

export const formatJobTitle = ({ title }: Job): string => `Run the job “${escapeText(title)}”`

/** "step 3" or "steps 1, 3 and 4". */
export function formatStepNumbers(numbers: readonly number[]): string {
  const last = numbers.at(-1)
  return numbers.length === 1 ? `step ${last}` : `steps ${numbers.slice(0, -1).join(', ')} and ${last}`
}
