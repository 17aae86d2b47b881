import type { ApprovalView } from '../../contract/rest.gen.ts'
import { formatToolName } from '../actions/formatTool.ts'
import { formatJobTitle, JOB_TOOL, parseArguments, readJob } from '../actions/jobs/jobCall.ts'

const MAX_HEADLINE_LENGTH = 90

/** The request as a question, from the headline of its plan: "Update nextcloud (120)?" */
export function formatApprovalTitle({ tool, plan }: Pick<ApprovalView, 'tool' | 'plan'>): string {
  if (tool === JOB_TOOL) {
    const job = readJob(tool, parseArguments(plan.arguments))
    return `${job ? formatJobTitle(job) : formatToolName(tool)}?`
  }
  const headline = (plan.headline ?? plan.summary).replace(/[.:]$/, '')
  const isReadable = plan.hasOwnSummary && headline !== '' && headline.length <= MAX_HEADLINE_LENGTH
  return `${isReadable ? headline : formatToolName(tool)}?`
}

export function formatExpiry(secondsLeft: number): string {
  if (secondsLeft === 0) {
    return 'Expired'
  }
  if (secondsLeft < 60) {
    return `Expires in ${secondsLeft} s`
  }
  const minutes = Math.round(secondsLeft / 60)
  return minutes < 120 ? `Expires in ${minutes} min` : `Expires in ${Math.round(minutes / 60)} h`
}
