using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Waits until a guest, node or storage is up, or down.</summary>
internal sealed class StateCheck(StandingRequest request, IReadOnlyList<LiveCluster> clusters, DateTimeOffset now)
    : ConditionCheck(request, clusters, now)
{
    /// <summary>A start time is derived from the uptime, so it varies by some seconds.</summary>
    private static readonly TimeSpan StartTimeTolerance = TimeSpan.FromSeconds(15);

    /// <summary>A single node that is down leaves nothing to ask. A short network fault must not end the request.</summary>
    [Limit("Time for which a cluster must be unreachable to meet the condition `down`")]
    private static readonly TimeSpan MaxUnreachableTime = TimeSpan.FromMinutes(5);

    private bool WaitsForUp => Request.Condition is StandingCondition.Up;

    private string UpWord =>
        Target.Kind switch
        {
            ResourceKind.Guest => "running",
            ResourceKind.Node => "online",
            _ => "available",
        };

    public override void Prepare()
    {
        RequireTarget();
        RequireNoPercent();
    }

    public override string Describe() =>
        WaitsForUp ? $"Report when {TargetName} is {UpWord}" : $"Report if {TargetName} goes down";

    protected override ConditionResult Evaluate()
    {
        if (
            !WaitsForUp
            && Clusters is [{ Current.View.Header.UnreachableSince: { } since } cluster]
            && Now - since >= MaxUnreachableTime
        )
        {
            return ConditionResult.Met(
                $"{cluster.Entry.Name} has been unreachable since {Timestamps.Format(since)}, so the state of {TargetName} is unknown."
            );
        }

        if (IsUp is not { } isUp)
        {
            return !WaitsForUp && HostStatus is NodeStatus.Offline
                ? ConditionResult.Met($"Node {Guest!.Node} is offline, so the state of {TargetName} is unknown.")
                : ConditionResult.Unknown;
        }

        if (isUp == WaitsForUp)
        {
            return ConditionResult.Met($"{CapitalizedTargetName} is {(isUp ? UpWord : DescribeDownState())}.");
        }

        // A short outage can fall between two checks.
        return
            isUp && (Guest?.StartedAt ?? Node?.StartedAt) is { } start && start > Request.CreatedAt + StartTimeTolerance
            ? ConditionResult.Met(
                $"{CapitalizedTargetName} is {UpWord}, but was restarted{(Guest is null ? "" : " or migrated")} on {Timestamps.Format(start)}."
            )
            : ConditionResult.NotMet;
    }

    protected override string DescribeSeen() =>
        $"{CapitalizedTargetName} was {(WaitsForUp ? "not " : "")}{UpWord} whenever it was checked.";

    private string DescribeDownState() =>
        Target.Kind switch
        {
            ResourceKind.Guest => Guest!.Status.ToString().ToLowerInvariant(),
            ResourceKind.Node => "offline",
            _ => "unavailable",
        };
}
