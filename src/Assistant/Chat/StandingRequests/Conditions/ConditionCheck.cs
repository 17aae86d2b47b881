using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>The result of one check. Without data, a condition is neither met nor known to be unmet.</summary>
internal sealed record ConditionResult(bool HasData, string? Report)
{
    public static ConditionResult Unknown { get; } = new(false, null);
    public static ConditionResult NotMet { get; } = new(true, null);

    public static ConditionResult Met(string report) => new(true, report);
}

/// <summary>Evaluates the condition of one request, in the current scope. It reads only what Jarvis has already polled.</summary>
/// <param name="request">The request.</param>
/// <param name="clusters">The visible clusters that the request is about.</param>
/// <param name="now">The time of the check.</param>
internal abstract class ConditionCheck(StandingRequest request, IReadOnlyList<LiveCluster> clusters, DateTimeOffset now)
{
    private const int MaxMissedPolls = 6;

    /// <summary>Updated by <see cref="Run"/>.</summary>
    public Observations Seen { get; } = Observations.FromJson(request.ObservationsJson);

    /// <summary>The request, with the defaults that <see cref="Prepare"/> has chosen.</summary>
    public StandingRequest Request { get; protected set; } = request;

    /// <summary>Whether the target has left a cluster that is reachable, or the current scope.</summary>
    public bool IsTargetGone =>
        Request.Target is not null && Snapshot is not null && Guest is null && Node is null && Storage is null;

    protected IReadOnlyList<LiveCluster> Clusters { get; } = clusters;
    protected DateTimeOffset Now { get; } = now;
    protected ResourceRef Target { get; } = ResourceRef.Parse(request.Target);
    protected GuestView? Guest => Target.Vmid is { } vmid ? Snapshot?.Guest(vmid) : null;
    protected NodeView? Node => Target.NodeName is { } name ? Snapshot?.Node(name) : null;
    protected StorageView? Storage => Target.StorageId is { } id ? Snapshot?.Storage(id) : null;

    /// <summary>For example "db (102)" or "node pve1".</summary>
    protected string TargetName => Target.Describe(Clusters is [var cluster] ? cluster.Current : null);

    protected string CapitalizedTargetName =>
        Target.DescribeCapitalized(Clusters is [var cluster] ? cluster.Current : null);

    /// <summary>The status of the guest's node. While it is not online, Proxmox repeats the guest's last values.</summary>
    protected NodeStatus? HostStatus => Guest is { } guest ? Clusters[0].Unfiltered.Node(guest.Node)?.Status : null;

    /// <summary>Whether the target is running, online or available. Null if that is unknown.</summary>
    protected bool? IsUp =>
        (Guest, Node, Storage) switch
        {
            ({ Missing: false, Status: not GuestStatus.Unknown } guest, _, _) when HostStatus is NodeStatus.Online =>
                guest.Status is GuestStatus.Running,
            (_, { Missing: false, Status: not NodeStatus.Unknown } node, _) => node.Status is NodeStatus.Online,
            (_, _, { Missing: false, Status: not StorageStatus.Unknown } storage) => storage.Status
                is StorageStatus.Available,
            _ => null,
        };

    /// <summary>The state of the request's one cluster, or null if it is not current.</summary>
    private ClusterSnapshot? Snapshot { get; } = clusters is [var only] && IsCurrent(only, now) ? only.Current : null;

    public static ConditionCheck Create(StandingRequest request, LiveClusters live, DateTimeOffset now)
    {
        List<LiveCluster> clusters = [.. live.All.Where(c => request.Cluster.Length == 0 || c.Key == request.Cluster)];
        return request.Condition switch
        {
            StandingCondition.Up or StandingCondition.Down => new StateCheck(request, clusters, now),
            StandingCondition.ResilverFinished or StandingCondition.ScrubFinished => new PoolScanCheck(
                request,
                clusters,
                now
            ),
            StandingCondition.BackupFinished
            or StandingCondition.MigrationFinished
            or StandingCondition.RestoreFinished
            or StandingCondition.TaskFinished => new TaskCheck(request, clusters, now),
            _ => new UsageCheck(request, clusters, now),
        };
    }

    /// <summary>Checks a new request, and fills in its defaults.</summary>
    /// <exception cref="WrongStateException">The condition does not fit the target or the other arguments.</exception>
    public abstract void Prepare();

    /// <summary>For example "Report when db (102) is running".</summary>
    public abstract string Describe();

    public ConditionResult Run()
    {
        var result = Evaluate();
        if (result.HasData)
        {
            Seen.RecordCheck(Request.CreatedAt, Now);
        }

        return result;
    }

    /// <summary>Says what the checks have seen, and for how long they had no data.</summary>
    public string Summarize() =>
        Seen.CheckedAt is null
            ? "It could not be checked, because Jarvis had no current data."
            : $"{DescribeSeen()} {Seen.DescribeGaps(Request.CreatedAt, Now)}".TrimEnd();

    protected static bool IsCurrent(LiveCluster cluster, DateTimeOffset now) =>
        TargetResolver.GetReadProblem(cluster) is null
        && cluster.Current.View.Header is var header
        && now - header.ObservedAt < TimeSpan.FromSeconds(Math.Max(60, header.CadenceSeconds * MaxMissedPolls));

    protected abstract ConditionResult Evaluate();

    protected abstract string DescribeSeen();

    protected void RequireTarget()
    {
        if (Request.Target is null)
        {
            throw new WrongStateException("This condition needs a guest, a node or a storage.", "guest");
        }
    }

    protected void RequireNoPercent()
    {
        if (Request.Percent is not null)
        {
            throw new WrongStateException("Only a condition about usage takes a percentage.", "percent");
        }
    }
}
