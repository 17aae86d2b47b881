using Jarvis.Integrations.Clusters;

namespace Jarvis.Integrations.Hosts;

/// <summary>The output of one run of <c>read-sensors.sh</c>. The readings have no state yet.</summary>
internal sealed record SensorReport
{
    /// <summary>The temperatures of the kernel's sensor chips, hottest first.</summary>
    public IReadOnlyList<SensorReading> Temperatures { get; init; } = [];
    public double? CpuCelsius { get; init; }
    public IReadOnlyList<FanSample> Fans { get; init; } = [];
    public IReadOnlyList<ListedDisk> Disks { get; init; } = [];

    /// <summary>The disks that were queried, by device name.</summary>
    public IReadOnlyDictionary<string, DiskSample> DiskSamples { get; init; } = new Dictionary<string, DiskSample>();

    /// <summary>Null if IPMI was not queried.</summary>
    public IpmiSample? Ipmi { get; init; }

    public bool IsEmpty =>
        Temperatures.Count + Fans.Count + Disks.Count == 0 && Ipmi?.Status is (null or SourceStatus.Absent);
}

/// <summary>The outcome of a query that needs a program on the node.</summary>
internal enum SourceStatus
{
    Ok,

    /// <summary>The node has no management controller, or the disk has no sensor.</summary>
    Absent,
    Asleep,
    NotInstalled,

    /// <summary>The SSH account has no sudo rule for the program.</summary>
    Denied,
    Failed,
}

/// <summary>A fan header. <c>MayRest</c> means that a standstill is its controller's choice.</summary>
internal sealed record FanSample(string Id, string Name, double? Rpm, bool MayRest = false);

/// <summary>A SATA, SAS or USB disk. <c>IoCounters</c> changes whenever the disk reads or writes.</summary>
internal sealed record ListedDisk(string Id, string Device, bool IsRotational, string IoCounters);

internal sealed record DiskSample(SourceStatus Status, double? Celsius = null, double? Max = null, double? Crit = null);

internal sealed record IpmiSample(SourceStatus Status, double? Watts, IReadOnlyList<FanSample> Fans);
