import type { PowerPlanView, PowerSequence } from '../../contract/rest.gen.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { describeShutdown } from './planTimeline.ts'
import { isStart } from './sequenceTimeline.ts'

/** The name of the only node, or else of the cluster. */
export const getSubject = ({ nodes, header }: Cluster): string =>
  (nodes.size === 1 && [...nodes.keys()][0]) || header.name

function describeRunning(sequence: PowerSequence, subject: string): string {
  if (isStart(sequence)) {
    return sequence.isEarlyStop ? 'Starting the stopped guests…' : `Starting ${subject}…`
  }
  if (sequence.isEarlyStop) {
    return 'Power cut: stopping guests to save the battery…'
  }
  return sequence.isAutomatic ? `Power cut: shutting down ${subject}…` : `Shutting down ${subject}…`
}

/** The state of a sequence in one sentence. */
export function describeSequence(sequence: PowerSequence, cluster: Cluster): string {
  const subject = sequence.node ?? getSubject(cluster)
  if (sequence.isRunning) {
    return describeRunning(sequence, subject)
  }
  const isUnconfirmed = sequence.nodes.some((node) => node.isPowerOffUnconfirmed)
  const sentences: Readonly<Record<PowerSequence['state'], string>> = {
    shuttingDown: `The shutdown of ${subject} was interrupted`,
    paused: sequence.isEarlyStop
      ? 'Stopped guests to save the battery'
      : `The shutdown of ${subject} is paused`,
    off: isUnconfirmed ? `The power-off of ${subject} is not confirmed` : `${subject} is shut down`,
    starting: `The start of ${subject} was interrupted`,
    incomplete: `The start of ${subject} is incomplete`,
    completed: `Shutdown of ${subject}`,
  }
  return sentences[sequence.state]
}

/** What happens next while a UPS is on battery. `plan` is null if none acts on that UPS. */
export function describeOutlook(plan: PowerPlanView | null, subject: string): string {
  if (plan?.isCutBridged) {
    return `${plan.status} No shutdown is needed.`
  }
  const advice = `Shut down ${subject} before the battery is empty.`
  if (plan?.mode !== 'armed') {
    return `No power plan is armed. ${advice}`
  }
  return plan.refusal
    ? `The power plan cannot run. ${advice}`
    : `The power plan shuts down ${subject} ${describeShutdown(plan.settings)}.`
}
