using Jarvis.Integrations.Clusters;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// Decides when a disk is queried, and holds its last temperature. A query can wake a hard disk or reset its spin-down
/// timer, so a hard disk is queried only just after it has read or written anyway.
/// </summary>
internal sealed class DiskTracker(ListedDisk disk, DateTimeOffset listedAt)
{
    /// <summary>Clients of <c>get_node_temperature</c> find disks by this sensor name.</summary>
    private const string DriverName = "drivetemp";

    [Limit("Time between two reads of the temperature of a SATA, SAS or USB disk")]
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan NoSensorInterval = TimeSpan.FromHours(6);

    [Limit("Greatest age of a disk's temperature")]
    private static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(15);

    /// <summary>How long ago the disk's last transfer may have been: two polls, with time to spare.</summary>
    [Limit("Time without reads or writes after which a hard disk is not asked for its temperature")]
    private static readonly TimeSpan MaxTimeSinceIo = TimeSpan.FromSeconds(100);

    /// <summary>The time that it takes to see whether a newly listed disk is in use.</summary>
    private static readonly TimeSpan WarmUp = TimeSpan.FromMinutes(2);

    private readonly DateTimeOffset _firstListedAt = listedAt;
    private ListedDisk _disk = disk;
    private DateTimeOffset _listedAt = listedAt;

    /// <summary>The disk has read or written after this time.</summary>
    private DateTimeOffset? _ioAfter;
    private DiskSample? _sample;
    private bool _hasSensor;

    /// <summary>The disk was due, but had to wait for other disks.</summary>
    private bool _isQueued;

    public string Device => _disk.Device;

    public DateTimeOffset? QueriedAt { get; private set; }

    public SourceStatus? Status => _sample?.Status;

    public bool IsDue(DateTimeOffset now)
    {
        var interval = Status is SourceStatus.Absent ? NoSensorInterval : Interval;
        var isAwake = !_disk.IsRotational || now - _ioAfter <= MaxTimeSinceIo;
        return isAwake && (QueriedAt is null || (now - QueriedAt.Value).Duration() >= interval);
    }

    public void Update(ListedDisk listed, DiskSample? sample, DateTimeOffset now)
    {
        _isQueued = sample is null && IsDue(now);
        if (listed.IoCounters != _disk.IoCounters)
        {
            _ioAfter = _listedAt;
        }

        _disk = listed;
        _listedAt = now;
        if (sample is not null)
        {
            // A failing disk can answer without a temperature, like a disk that has no sensor.
            _hasSensor |= sample.Celsius is not null;
            _sample = _hasSensor && sample.Status is SourceStatus.Absent ? new(SourceStatus.Failed) : sample;
            QueriedAt = now;
        }
    }

    /// <summary>Returns null for a disk without a sensor.</summary>
    public SensorReading? GetReading(DateTimeOffset now)
    {
        if (Status is SourceStatus.Absent)
        {
            return null;
        }

        var current = now - QueriedAt <= MaxAge ? _sample : null;
        var isLeftAlone = current is null && _disk.IsRotational && !_isQueued && now - _firstListedAt >= WarmUp;
        return new(_disk.Id, SensorKind.Disk, _disk.Device, current?.Celsius)
        {
            ChipLabel = DriverName,
            QueriedAt = QueriedAt,
            State = isLeftAlone || current?.Status is SourceStatus.Asleep ? SensorState.Idle : SensorState.Unknown,
            Limits = current?.Celsius is null
                ? null
                : DeviceLimits.ForDisk(_disk.IsRotational, current.Max, current.Crit),
        };
    }
}
