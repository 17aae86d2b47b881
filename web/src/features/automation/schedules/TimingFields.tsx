import { Field } from '../../../components/forms/Field.tsx'
import { Select } from '../../../components/forms/Select.tsx'
import { SchedulePreview } from '../../actions/form/SchedulePreview.tsx'
import { type Frequency, type Timing, toSchedule } from './timing.ts'

const FREQUENCIES: readonly { readonly value: Frequency; readonly label: string }[] = [
  { value: 'once', label: 'Once' },
  { value: 'hourly', label: 'Hourly' },
  { value: 'daily', label: 'Daily' },
  { value: 'weekly', label: 'Weekly' },
  { value: 'monthly', label: 'Monthly' },
  { value: 'custom', label: 'Custom' },
]

const WEEKDAYS = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'].map(
  (label, index) => ({ value: String((index + 1) % 7), label }),
)

// Days 29 to 31 would skip some months.
const DAYS_OF_MONTH = [
  ...Array.from({ length: 28 }, (_, index) => ({ value: String(index + 1), label: String(index + 1) })),
  { value: 'L', label: 'Last day' },
]

interface Props {
  readonly timing: Timing
  readonly timeZone: string
  readonly recurringOnly?: boolean
  readonly onChange: (timing: Timing) => void
}

export function TimingFields({ timing, timeZone, recurringOnly, onChange }: Props) {
  const { frequency } = timing
  const set = (values: Partial<Timing>) => onChange({ ...timing, ...values })
  return (
    <>
      <div className="field-row">
        <Select
          label="Frequency"
          value={frequency}
          options={FREQUENCIES.filter(({ value }) => !recurringOnly || value !== 'once')}
          onChange={(value) => set({ frequency: value as Frequency })}
        />
        {frequency === 'once' && (
          <Field
            label="Date and time"
            type="datetime-local"
            required
            value={timing.dateTime}
            onChange={(event) => set({ dateTime: event.target.value })}
          />
        )}
        {frequency === 'weekly' && (
          <Select
            label="Day"
            value={timing.weekday}
            options={WEEKDAYS}
            onChange={(weekday) => set({ weekday })}
          />
        )}
        {frequency === 'monthly' && (
          <Select
            label="Day"
            value={timing.dayOfMonth}
            options={DAYS_OF_MONTH}
            onChange={(dayOfMonth) => set({ dayOfMonth })}
          />
        )}
        {['daily', 'weekly', 'monthly'].includes(frequency) && (
          <Field
            label="Time"
            type="time"
            required
            value={timing.time}
            onChange={(event) => set({ time: event.target.value })}
          />
        )}
      </div>
      {frequency === 'custom' && (
        <Field
          label="Schedule"
          hint="Such as “every Monday and Thursday at 3am”, “mon..fri 21:00” or “0 2 * * *”."
          required
          maxLength={128}
          spellCheck={false}
          value={timing.text}
          onChange={(event) => set({ text: event.target.value })}
        />
      )}
      <SchedulePreview
        text={toSchedule(timing)}
        timeZone={timeZone}
        kind={recurringOnly ? 'recurring' : 'action'}
      />
    </>
  )
}
