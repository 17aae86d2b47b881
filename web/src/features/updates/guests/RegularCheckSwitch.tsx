import { useMutation, useQueryClient } from '@tanstack/react-query'
import { Switch } from '../../../components/forms/Switch.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { getTimeZone } from '../../../lib/timeZone.ts'
import { runTool } from '../../actions/runs/runTool.ts'
import { deleteSchedule, setSchedulePaused, useSchedules } from '../../automation/schedules/api.ts'
import { CHECK_TOOL } from './useGuestCheckRuns.ts'

/** A check counts for a day, so one missed run leaves no gap. */
const TWICE_A_DAY = '0 6,18 * * *'

/** Checks all guests for updates regularly. The switch is a schedule, so each run passes the safety gate. */
export function RegularCheckSwitch({ cluster }: { readonly cluster: string }) {
  const client = useQueryClient()
  const { data } = useSchedules(cluster)
  const schedules = data?.items.filter(({ tool }) => tool === CHECK_TOOL) ?? []
  const refresh = () => client.invalidateQueries({ queryKey: ['schedules'] })
  const turnOff = useMutation({
    mutationFn: () => Promise.all(schedules.map(({ id }) => deleteSchedule(id))),
    onSettled: refresh,
  })
  const paused = schedules.find((schedule) => schedule.paused)
  const resume = useMutation({ mutationFn: (id: string) => setSchedulePaused(id, false), onSettled: refresh })
  const turnOn = () => (paused ? resume.mutate(paused.id) : void create())
  const create = () =>
    runTool({
      title: 'Check guests for updates twice a day',
      confirmLabel: 'Turn on',
      tool: 'create_schedule',
      args: { tool: CHECK_TOOL, args: { cluster }, schedule: TWICE_A_DAY, time_zone: getTimeZone() },
    })
  return (
    <>
      <Switch
        label="Check guests twice a day"
        checked={schedules.some(({ nextRunAt }) => nextRunAt !== null)}
        disabled={data === undefined || turnOff.isPending || resume.isPending}
        onChange={(isOn) => (isOn ? turnOn() : turnOff.mutate())}
      />
      <ErrorMessage error={turnOff.error ?? resume.error} />
    </>
  )
}
