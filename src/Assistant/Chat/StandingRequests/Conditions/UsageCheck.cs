using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Waits until memory, CPU or disk usage is above a threshold, and records the peaks.</summary>
internal sealed class UsageCheck(StandingRequest request, IReadOnlyList<LiveCluster> clusters, DateTimeOffset now)
    : ConditionCheck(request, clusters, now)
{
    [Limit("Default usage threshold of a standing request")]
    internal const int DefaultPercent = 90;
    private const string Memory = "memory";
    private const string Cpu = "CPU";
    private const string Disk = "disk";

    private bool IncludesDown => Request.Condition is StandingCondition.DownOrAnyUsageAbove;

    /// <summary>Proxmox does not report the disk usage of a VM.</summary>
    private string[] AvailableMetrics =>
        Target.Kind switch
        {
            ResourceKind.Storage => [Disk],
            ResourceKind.Guest when Guest?.Type is not GuestType.Container => [Memory, Cpu],
            _ => [Memory, Cpu, Disk],
        };

    private string[] Metrics =>
        Request.Condition switch
        {
            StandingCondition.MemoryAbove => [Memory],
            StandingCondition.CpuAbove => [Cpu],
            StandingCondition.DiskAbove => [Disk],
            _ => AvailableMetrics,
        };

    public override void Prepare()
    {
        RequireTarget();
        if (Guest is null && Target.Kind is ResourceKind.Guest)
        {
            throw new WrongStateException("The guest's state is unknown. Try again when its cluster is reachable.");
        }

        if (Metrics.Except(AvailableMetrics).FirstOrDefault() is { } missing)
        {
            throw new WrongStateException(
                $"Proxmox reports no {missing} usage for {TargetName}, only {string.Join(" and ", AvailableMetrics)} usage.",
                "condition"
            );
        }

        // A target that is already above the default would end the request at once.
        if (Request.Percent is null && !Metrics.Any(metric => Read(metric) > DefaultPercent))
        {
            Request = Request with { Percent = DefaultPercent };
        }
    }

    public override string Describe()
    {
        var names = Metrics is [.. var first, var last] and [_, _, ..]
            ? $"{string.Join(", ", first)} or {last}"
            : Metrics[0];
        var usage = $"{names} usage";
        return (Request.Percent, IncludesDown) switch
        {
            (null, false) => $"Report the peak {usage} of {TargetName}",
            (null, true) => $"Report if {TargetName} goes down, and otherwise its peak usage",
            (var percent, false) => $"Report if the {usage} of {TargetName} goes over {percent}%",
            (var percent, true) => $"Report if {TargetName} goes down or its {usage} goes over {percent}%",
        };
    }

    protected override ConditionResult Evaluate()
    {
        if (IncludesDown && new StateCheck(Request, Clusters, Now).Run() is { Report: not null } down)
        {
            return down;
        }

        var isComplete = true;
        foreach (var metric in Metrics)
        {
            if (Read(metric) is not { } value)
            {
                isComplete = false;
                continue;
            }

            if (!Seen.Peaks.TryGetValue(metric, out var peak) || value > peak.Percent)
            {
                Seen.Peaks[metric] = new(value, Now);
            }

            if (value > Request.Percent)
            {
                return ConditionResult.Met(
                    $"The {metric} usage of {TargetName} is {Format(value)}, which is over {Request.Percent}%."
                );
            }
        }

        return isComplete ? ConditionResult.NotMet : ConditionResult.Unknown;
    }

    protected override string DescribeSeen()
    {
        var peaks = Seen.Peaks.Select(peak =>
            $"{Format(peak.Value.Percent)} {peak.Key} usage on {Timestamps.Format(peak.Value.At)}"
        );
        var subject = Seen.Peaks.Count == 1 ? "The peak was" : "The peaks were";
        return $"{subject} {DisplayFormat.List(peaks)}.";
    }

    private static string Format(double percent) => string.Create(CultureInfo.InvariantCulture, $"{percent:0.#}%");

    private static double? GetPercent(long? used, long? total) => total > 0 ? 100.0 * used / total : null;

    /// <summary>Returns null while the target is not known to be up. A stopped guest has no usage, not one of zero.</summary>
    private double? Read(string metric) =>
        metric switch
        {
            _ when IsUp is not true => null,
            Cpu => 100 * (Guest?.Cpu ?? Node?.Cpu),
            Memory when Node is { } node => node.IsArcPending
                ? null
                : GetPercent(node.MemoryWithoutArc(), node.MaxMemory),
            Memory => GetPercent(Guest?.Memory, Guest?.MaxMemory),
            _ => GetPercent(
                Guest?.Disk ?? Node?.RootUsed ?? Storage?.Used,
                Guest?.MaxDisk ?? Node?.RootTotal ?? Storage?.Total
            ),
        };
}
