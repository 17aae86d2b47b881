import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { Select } from '../../../components/forms/Select.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { ToolView } from '../../../contract/rest.gen.ts'
import { getTimeZone } from '../../../lib/timeZone.ts'
import { formatToolArguments } from '../../actions/formatTool.ts'
import { JOB_TOOL } from '../../actions/jobs/jobCall.ts'
import { planConfirmation } from '../../actions/runs/planConfirmation.ts'
import { setActionDialog, type ToolRequest } from '../../actions/store.ts'
import { useTools } from '../../actions/useTools.ts'
import { useSessionStore } from '../../auth/store.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { ArgumentFields } from '../../tools/ArgumentFields.tsx'
import { asSchema, type JsonSchema, toFormValues, toToolArguments } from '../../tools/schema.ts'
import { BackupJobOffer } from './BackupJobOffer.tsx'
import { fitsGuest, getActionOptions, getToolFor, isSchedulable } from './scheduleActions.ts'
import { formatAction, SNAPSHOT_TOOL } from './scheduleDisplay.tsx'
import { TimingFields } from './TimingFields.tsx'
import { DEFAULT_TIMING, type Frequency, toSchedule } from './timing.ts'
import '../../actions/jobs/job-steps.css'
import '../../tools/tools.css'

/** The initial action and arguments. */
export interface ScheduleDraft {
  readonly tool: string
  readonly args: Readonly<Record<string, unknown>>
  readonly frequency?: Frequency
}

interface Props {
  /** Empty for "All clusters". */
  readonly cluster: string
  readonly draft: ScheduleDraft
  readonly onClose: () => void
}

/** The cluster has its own field, and a schedule cannot store a password. */
function getVisibleSchema(schema: JsonSchema): JsonSchema {
  const properties = Object.entries(schema.properties ?? {}).filter(
    ([name]) => !['cluster', 'password'].includes(name),
  )
  return { ...schema, properties: Object.fromEntries(properties) }
}

/** Of the alternatives `guest` and `selector`, requires the chosen one and removes the other. */
function withOneTarget(schema: JsonSchema, usesSelector: boolean): JsonSchema {
  const [used, unused] = usesSelector ? (['selector', 'guest'] as const) : (['guest', 'selector'] as const)
  const { [unused]: _, ...properties } = schema.properties ?? {}
  return { ...schema, properties, required: [...(schema.required ?? []), used] }
}

/** Throws a refusal, so that the form can show it. Otherwise opens the plan for confirmation. */
const showPlan = async (request: ToolRequest): Promise<void> =>
  setActionDialog(await planConfirmation(request))

export function CreateScheduleDialog(props: Props) {
  const tools = useTools()
  const role = useSessionStore((session) => session.role)
  if (props.draft.tool === JOB_TOOL) {
    return (
      <TitledDialog title="Create schedule" onClose={props.onClose}>
        <JobScheduleForm {...props} />
      </TitledDialog>
    )
  }
  return (
    <TitledDialog title="Create schedule" onClose={props.onClose}>
      <QueryBoundary subject="actions" query={tools}>
        {(items) => <ScheduleForm {...props} tools={items.filter((tool) => isSchedulable(tool, role))} />}
      </QueryBoundary>
    </TitledDialog>
  )
}

function TimeZoneField({
  value,
  onChange,
}: {
  readonly value: string
  readonly onChange: (value: string) => void
}) {
  return (
    <Field
      label="Time zone"
      required
      maxLength={64}
      spellCheck={false}
      value={value}
      onChange={(event) => onChange(event.target.value)}
    />
  )
}

/** Asks only for the timing. The steps are shown, and can be edited, in the plan that follows. */
function JobScheduleForm({ draft: { tool, args, frequency = DEFAULT_TIMING.frequency }, onClose }: Props) {
  const [timing, setTiming] = useState({ ...DEFAULT_TIMING, frequency })
  const [timeZone, setTimeZone] = useState(getTimeZone)
  const review = useMutation({ mutationFn: showPlan, onSuccess: onClose })
  const submit = () =>
    review.mutate({
      title: `Create schedule: ${formatAction(tool)}`,
      tool: 'create_schedule',
      args: { tool, args, schedule: toSchedule(timing), time_zone: timeZone.trim() },
    })
  return (
    <Form
      submitLabel="Review schedule"
      busyLabel="Checking…"
      busy={review.isPending}
      error={review.error}
      onSubmit={submit}
      onCancel={onClose}
    >
      <p className="plan-text">Job {formatToolArguments(tool, args)}</p>
      <TimingFields timing={timing} timeZone={timeZone.trim()} onChange={setTiming} />
      <TimeZoneField value={timeZone} onChange={setTimeZone} />
    </Form>
  )
}

function ScheduleForm({ cluster, draft, tools, onClose }: Props & { readonly tools: readonly ToolView[] }) {
  const getSchema = (name: string) => asSchema(tools.find((tool) => tool.name === name)?.schema)
  const clusterKeys = useClusterStore(useShallow(({ clusters }) => Object.keys(clusters).sort()))
  const [action, setAction] = useState(
    tools.some(({ name }) => name === draft.tool) ? draft.tool : SNAPSHOT_TOOL,
  )
  const [values, setValues] = useState(() => toFormValues(getSchema(action), draft.args))
  const [usesSelector, setUsesSelector] = useState('selector' in draft.args)
  const [chosenCluster, setChosenCluster] = useState(cluster)
  const [timing, setTiming] = useState(DEFAULT_TIMING)
  const [timeZone, setTimeZone] = useState(getTimeZone)
  const review = useMutation({ mutationFn: showPlan, onSuccess: onClose })

  const clusterKey = chosenCluster || (clusterKeys[0] ?? '')
  const takesGuest = getSchema(action).properties?.guest !== undefined
  const guest = useClusterStore(({ clusters }) =>
    takesGuest ? clusters[clusterKey]?.guests.get(Number(values.guest)) : undefined,
  )
  const tool = getToolFor(action, guest?.type)
  const fullSchema = getSchema(tool)
  const has = (name: string) => fullSchema.properties?.[name] !== undefined
  const hasTargetChoice = has('guest') && has('selector')
  const schema = getVisibleSchema(hasTargetChoice ? withOneTarget(fullSchema, usesSelector) : fullSchema)

  const isBackup = tool === 'backup_guest' || (tool === 'bulk_guests' && values.action === 'backup')

  const submit = () => {
    const args = { ...toToolArguments(schema, values), ...(has('cluster') ? { cluster: clusterKey } : {}) }
    review.mutate({
      title: `Create schedule: ${formatAction(tool)}`,
      tool: 'create_schedule',
      args: { tool, args, schedule: toSchedule(timing), time_zone: timeZone.trim() },
    })
  }

  return (
    <Form
      submitLabel="Review schedule"
      busyLabel="Checking…"
      busy={review.isPending}
      error={review.error}
      onSubmit={submit}
      onCancel={onClose}
    >
      <Select
        label="Action"
        value={tool}
        options={getActionOptions(tools, guest)}
        onChange={(name) => {
          setAction(name)
          // Without pruning, a recurring backup is refused once the storage's retention is full.
          setValues({
            guest: guest && values.guest,
            ...(name === 'backup_guest' && timing.frequency !== 'once' ? { prune: true } : {}),
            // Today's package lists are out of date when the run is due.
            ...(name === 'upgrade_node' ? { refresh: true } : {}),
          })
        }}
      />
      {cluster === '' && has('cluster') && (
        <Select
          label="Cluster"
          value={clusterKey}
          options={clusterKeys.map((key) => ({ value: key, label: key }))}
          onChange={(key) => {
            setChosenCluster(key)
            setValues({ ...values, guest: undefined })
          }}
        />
      )}
      {hasTargetChoice && (
        <Select
          label="Apply to"
          value={usesSelector ? 'selector' : 'guest'}
          options={[
            { value: 'guest', label: 'One guest' },
            { value: 'selector', label: 'Guests by node, tag, pool or name' },
          ]}
          onChange={(value) => setUsesSelector(value === 'selector')}
        />
      )}
      <ArgumentFields
        cluster={clusterKey}
        fitsGuest={(candidate) => fitsGuest(tool, candidate)}
        tool={tool}
        schema={schema}
        values={values}
        onChange={setValues}
      />
      <TimingFields timing={timing} timeZone={timeZone.trim()} onChange={setTiming} />
      {isBackup && timing.frequency !== 'once' && (
        <BackupJobOffer cluster={clusterKey} guest={values.guest} schedule={toSchedule(timing)} />
      )}
      <TimeZoneField value={timeZone} onChange={setTimeZone} />
    </Form>
  )
}
