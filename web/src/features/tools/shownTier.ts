import type { ToolView } from '../../contract/rest.gen.ts'
import { JOB_TOOL } from '../actions/jobs/jobCall.ts'

/** A job takes the tier of its steps, but always needs at least a confirmation. */
export const getShownTier = ({ name, tier }: ToolView): ToolView['tier'] =>
  name === JOB_TOOL && tier === 'yellow' ? 'red' : tier
