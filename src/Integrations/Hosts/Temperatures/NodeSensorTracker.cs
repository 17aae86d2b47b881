using Jarvis.Integrations.Clusters;

namespace Jarvis.Integrations.Hosts;

/// <summary>Combines the reports of one node, and gives each sensor its state. All features use that state.</summary>
internal sealed class NodeSensorTracker
{
    private const int MaxDisksPerQuery = 6;
    private const string RunSetup = "Run the setup command from Settings → SSH again.";

    [Limit("Time between two reads of IPMI")]
    private static readonly TimeSpan IpmiInterval = TimeSpan.FromMinutes(2);

    /// <summary>After this long, a device that had a problem and is no longer listed counts as removed.</summary>
    [Limit("Time after which the alert of a sensor that has disappeared ends")]
    private static readonly TimeSpan MaxTimeMissing = TimeSpan.FromMinutes(30);

    private readonly Lock _lock = new();
    private readonly Dictionary<string, FanTracker> _fans = [];
    private readonly Dictionary<string, (SensorReading Sensor, DateTimeOffset SeenAt)> _problems = [];
    private Dictionary<string, (SensorState Confirmed, SensorState Latest)> _levels = [];
    private Dictionary<string, DiskTracker> _disks = [];
    private List<SensorReading> _ipmiReadings = [];
    private SourceStatus? _ipmiStatus;
    private DateTimeOffset? _ipmiQueriedAt;

    public SensorQuery GetQuery(DateTimeOffset now)
    {
        lock (_lock)
        {
            var due = _disks.Values.Where(disk => disk.IsDue(now)).OrderBy(disk => disk.QueriedAt);
            return new(
                [.. due.Take(MaxDisksPerQuery).Select(disk => disk.Device)],
                Ipmi: _ipmiQueriedAt is null || (now - _ipmiQueriedAt.Value).Duration() >= IpmiInterval
            );
        }
    }

    /// <summary>Returns the IDs of the fans that stand still and need <see cref="SetFanHistory"/>.</summary>
    public List<string> ListFansWithoutHistory(SensorReport report)
    {
        lock (_lock)
        {
            var still = report.Fans.Concat(report.Ipmi?.Fans ?? []).Where(fan => fan.Rpm < FanTracker.MinRpm);
            return [.. still.Select(fan => fan.Id).Where(id => GetFan(id).NeedsHistory)];
        }
    }

    public void SetFanHistory(string id, DateTimeOffset? lastTurnedAt)
    {
        lock (_lock)
        {
            GetFan(id).SetHistory(lastTurnedAt);
        }
    }

    public NodeTemperatures.Reading Apply(SensorQuery query, SensorReport report, DateTimeOffset now)
    {
        lock (_lock)
        {
            // A source that was queried and is not in the report has hung. It waits for its next turn like any other.
            UpdateDisks(query, report, now);
            UpdateIpmi(report.Ipmi ?? (query.Ipmi ? new(SourceStatus.Failed, null, []) : null), now);
            var disks = _disks.Values.Select(disk => disk.GetReading(now)).OfType<SensorReading>();
            var temperatures = Judge([.. report.Temperatures, .. disks]);
            var fans = report.Fans.Select(fan => ToReading(fan, now));

            // Rounded, so that fractions of a degree do not cause dashboard updates.
            return new(report.CpuCelsius is { } celsius ? Math.Round(celsius) : null, now)
            {
                Sensors = AddMissing([.. temperatures, .. fans, .. _ipmiReadings], now),
                Hints = [.. ListHints()],
            };
        }
    }

    private FanTracker GetFan(string id) => _fans.TryGetValue(id, out var fan) ? fan : _fans[id] = new();

    private SensorReading ToReading(FanSample fan, DateTimeOffset now) =>
        new(fan.Id, SensorKind.Fan, fan.Name, fan.Rpm) { State = GetFan(fan.Id).Update(fan, now) };

    private void UpdateDisks(SensorQuery query, SensorReport report, DateTimeOffset now)
    {
        _disks = report.Disks.ToDictionary(
            disk => disk.Id,
            disk => _disks.GetValueOrDefault(disk.Id) ?? new(disk, now)
        );
        foreach (var disk in report.Disks)
        {
            var unanswered = query.Disks.Contains(disk.Device) ? new DiskSample(SourceStatus.Failed) : null;
            _disks[disk.Id].Update(disk, report.DiskSamples.GetValueOrDefault(disk.Device) ?? unanswered, now);
        }
    }

    private void UpdateIpmi(IpmiSample? ipmi, DateTimeOffset now)
    {
        if (ipmi is null)
        {
            return;
        }

        _ipmiQueriedAt = now;
        _ipmiStatus = ipmi.Status;
        if (ipmi.Status is SourceStatus.Failed)
        {
            _ipmiReadings.RemoveAll(reading => reading.Kind is SensorKind.Power);
            _ipmiReadings = _ipmiReadings.ConvertAll(fan => fan with { Value = null, State = SensorState.Unknown });
        }
        else
        {
            _ipmiReadings = [.. ipmi.Fans.Select(fan => ToReading(fan, now))];
        }

        if (ipmi.Watts is { } watts)
        {
            _ipmiReadings.Add(
                new("ipmi-power", SensorKind.Power, "Node (IPMI)", watts) { State = SensorState.NoLimit }
            );
        }
    }

    /// <summary>A higher state needs two readings in a row, because CPUs and SSDs have short peaks.</summary>
    private List<SensorReading> Judge(List<SensorReading> temperatures)
    {
        var earlier = _levels;
        _levels = [];
        return temperatures.ConvertAll(reading =>
        {
            if (reading.Value is not { } celsius)
            {
                return reading;
            }

            var isKnown = earlier.TryGetValue(reading.Id, out var previous);
            var latest = DeviceLimits.Judge(celsius, reading.Limits, previous.Confirmed);
            var confirmed =
                isKnown && reading.Limits is not null && latest > previous.Latest ? previous.Latest : latest;
            _levels[reading.Id] = (confirmed, latest);
            return reading with { State = confirmed };
        });
    }

    /// <summary>An overheated device can stop answering. It stays listed as unknown, so that its alert stays open.</summary>
    private List<SensorReading> AddMissing(List<SensorReading> sensors, DateTimeOffset now)
    {
        foreach (var sensor in sensors)
        {
            if (sensor.HasProblem)
            {
                _problems[sensor.Id] = (sensor, now);
            }
            else if (sensor.State is not SensorState.Unknown)
            {
                _problems.Remove(sensor.Id);
            }
        }

        var missing =
            from problem in _problems.Values
            where now - problem.SeenAt < MaxTimeMissing && !sensors.Exists(other => other.Id == problem.Sensor.Id)
            select problem.Sensor with
            {
                Value = null,
                State = SensorState.Unknown,
                Limits = null,
            };
        return [.. sensors, .. missing];
    }

    private IEnumerable<string> ListHints()
    {
        var statuses = _disks.Values.Select(disk => disk.Status).ToHashSet();
        (bool Applies, string Text)[] hints =
        [
            (
                statuses.Contains(SourceStatus.NotInstalled),
                "Disk temperatures need smartctl. Run \"apt install smartmontools\" on the node."
            ),
            (statuses.Contains(SourceStatus.Denied), $"Disk temperatures need a sudo rule for smartctl. {RunSetup}"),
            (
                statuses.Contains(SourceStatus.Failed),
                "A disk did not report its temperature. Run \"smartctl -A\" for it on the node to see why."
            ),
            (
                _ipmiStatus is SourceStatus.NotInstalled,
                "Power and fans from IPMI need ipmitool. Run \"apt install ipmitool\" on the node."
            ),
            (_ipmiStatus is SourceStatus.Denied, $"Power and fans from IPMI need new sudo rules. {RunSetup}"),
            (
                _ipmiStatus is SourceStatus.Failed,
                "IPMI did not report the fans. Run \"ipmitool sdr type Fan\" on the node to see why."
            ),
        ];
        return hints.Where(hint => hint.Applies).Select(hint => hint.Text);
    }
}
