import type { Stage, StageState } from '../../components/status/Stages.tsx'
import type { PowerSequence, PowerSequenceStep, SequenceGuest } from '../../contract/rest.gen.ts'
import { formatCount } from '../../lib/format.ts'
import { formatGuest } from '../actions/resourceActions.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { describeStage, groupByStage } from './stages.ts'

const STEP_NOTES: Readonly<Partial<Record<PowerSequenceStep, string>>> = {
  prepare: 'Recording what is running…',
  suspendHa: 'Suspending HA…',
  setCephFlag: 'Setting Ceph’s noout flag…',
  waitForCeph: 'Waiting for Ceph…',
  restoreSettings: 'Restoring settings…',
  runChecks: 'Running service checks…',
}

interface Entry {
  readonly title: string

  /** Shown while the entry is running or has failed. */
  readonly note?: string | undefined
  readonly hasFailed?: boolean
}

interface Timeline {
  readonly entries: readonly Entry[]

  /** The index of the entry that was begun last, or the number of entries after the end. */
  readonly position: number
}

export const isStart = ({ state }: PowerSequence): boolean => state === 'starting' || state === 'incomplete'

const describeNodes = ({ nodes }: PowerSequence) =>
  nodes.length === 1 ? nodes[0]?.name : formatCount(nodes.length, 'node')

function nameGuests(guests: readonly SequenceGuest[]): string {
  const [first] = guests
  return first && guests.length === 1 ? formatGuest(first) : describeStage(guests)
}

const countByStatus = (guests: readonly SequenceGuest[], cluster: Cluster, status: string) =>
  guests.filter(({ vmid }) => cluster.guests.get(vmid)?.status === status).length

const describeCount = (count: number, { length }: readonly SequenceGuest[], status: string) =>
  length > 1 ? `${count} of ${length} ${status}` : undefined

/** The position of the stage that is being stopped or started. One entry precedes the stages. */
const findStagePosition = (stages: readonly (readonly SequenceGuest[])[], { guestStage }: PowerSequence) =>
  stages.findIndex(([first]) => first?.stage === guestStage) + 1

function getShutdownTimeline(sequence: PowerSequence, cluster: Cluster): Timeline {
  const { step, state, isRunning, isEarlyStop } = sequence
  const stages = groupByStage(sequence.guests.filter((guest) => guest.wasRunning && !guest.stopsWithNode))
  const note = STEP_NOTES[step ?? 'prepare']
  const powerOff = {
    title: `Power off ${describeNodes(sequence)}`,
    note,
    hasFailed: sequence.nodes.some((node) => node.isPowerOffUnconfirmed),
  }
  const entries = [
    { title: 'Prepare', note },
    ...stages.map((guests) => ({
      title: `Stop ${nameGuests(guests)}`,
      note: describeCount(countByStatus(guests, cluster, 'stopped'), guests, 'stopped'),
      hasFailed: sequence.shutdownProblems.length > 0 && countByStatus(guests, cluster, 'running') > 0,
    })),
    ...(isEarlyStop ? [] : [powerOff]),
  ]
  if (!isRunning && (state === 'off' || (state === 'paused' && isEarlyStop))) {
    return { entries, position: entries.length }
  }
  if (step === 'stopGuests') {
    return { entries, position: findStagePosition(stages, sequence) }
  }
  return { entries, position: step === 'setCephFlag' || step === 'powerOff' ? entries.length - 1 : 0 }
}

function getStartTimeline(sequence: PowerSequence, cluster: Cluster): Timeline {
  const { step, nodes, startProblems } = sequence
  const stages = groupByStage(sequence.guests.filter((guest) => guest.wasRunning)).toReversed()
  const note = STEP_NOTES[step ?? 'wake']
  const entries = [
    {
      title: nodes.length === 0 ? 'Prepare' : `Wake ${describeNodes(sequence)}`,
      note: step === 'waitForCeph' ? note : undefined,
      hasFailed: nodes.some((node) => node.isMissing),
    },
    ...stages.map((guests) => {
      const running = countByStatus(guests, cluster, 'running')
      return {
        title: `Start ${nameGuests(guests)}`,
        note: describeCount(running, guests, 'running'),
        // The live status lags behind the run, so it alone proves no failure.
        hasFailed: startProblems.length > 0 && running < guests.length,
      }
    }),
    { title: 'Verify', note },
  ]
  if (step === 'startGuests') {
    return { entries, position: findStagePosition(stages, sequence) }
  }
  return { entries, position: step === 'restoreSettings' || step === 'runChecks' ? entries.length - 1 : 0 }
}

function getCurrentState({ isRunning, state }: PowerSequence): StageState {
  if (isRunning) {
    return 'running'
  }
  return state === 'paused' ? 'waiting' : 'failed'
}

/** The progress of an open shutdown, or of the start that undoes it. */
export function getSequenceStages(sequence: PowerSequence, cluster: Cluster): readonly Stage[] {
  const { entries, position } = (isStart(sequence) ? getStartTimeline : getShutdownTimeline)(
    sequence,
    cluster,
  )
  return entries.map(({ title, note, hasFailed }, index): Stage => {
    if (index === position) {
      return { title, state: getCurrentState(sequence), note: sequence.isRunning ? note : undefined }
    }
    if (index > position) {
      return { title, state: 'waiting' }
    }
    return hasFailed ? { title, state: 'failed', note } : { title, state: 'done' }
  })
}
