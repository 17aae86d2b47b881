using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Operations.ProxmoxSettings;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Capacity;

/// <summary>The replication jobs of a guest that were created or run.</summary>
public sealed record ReplicationReport(string Cluster, [Unit(UnitKind.GuestId)] int Vmid, IReadOnlyList<string> Jobs)
{
    public UndoCall? Undo { get; init; }
}

/// <summary>Tools that create and run replication jobs.</summary>
[RequiresIntegration(Integration.Ha)]
internal sealed class ReplicationTools(
    TargetResolver resolver,
    TargetRefresher refresher,
    SettingWriter writer,
    ReplicationRunner runner,
    TimeProvider time
)
{
    private const int Day = 86_400;

    [
        Tool(Tier.Red, Outside = false, Scope = ScopeAccess.WholeClusters),
        Description(
            "Creates a storage replication job, which copies a guest's local ZFS disks to another node on a schedule."
        )
    ]
    [Examples(
        "replicate {guest} to {node}",
        "create a replication job for {guest}",
        "set up ZFS replication of {guest} to {node}",
        "keep a replica of {guest} on {node}"
    )]
    [ReadBack("the replication jobs")]
    [Phrase("create a replication job for {guest} to {target_node}")]
    [Traits(ToolTraits.PublicPlan)]
    [NeedsPrivileges(AclPaths.Guest, "VM.Replicate", MinVersion = 9)]
    [NeedsPrivileges(AclPaths.Storages, "Datastore.Allocate", MaxVersion = 8)]
    public async Task<Planned<ReplicationReport>> CreateReplicationJobAsync(
        [Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest,
        NodeName targetNode,
        [
            Description("a Proxmox calendar event, such as */15 for every 15 minutes; in the nodes' time zone"),
            Length(1, 128)
        ]
            string schedule = ReplicationRules.DefaultSchedule,
        [Description("rate limit in MB/s"), Range(1, 100_000)] int? rateMbps = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var name = handle.Guest.DisplayName;
        var view = handle.Cluster.Current.View;
        if (CalendarEvent.Parse(schedule) is null)
        {
            throw new WrongStateException(
                "The schedule is not a Proxmox calendar event. Examples: */15, hourly, mon..fri 21:00.",
                "schedule"
            );
        }

        if (view.Header.Quorate is false)
        {
            throw new WrongStateException("Cannot create a replication job: the cluster has no quorum.")
            {
                Cause = CauseCode.NoQuorum,
            };
        }

        await TargetResolver.RequireUnlockedAsync(handle, cancellationToken);
        var volumes = GuestVolume.From(await handle.ReadConfigAsync(cancellationToken));
        if (ReplicationRules.FindObstacle(view, handle.Guest, volumes) is { } obstacle)
        {
            throw new WrongStateException($"Cannot replicate {name}: {obstacle}.");
        }

        var jobs = await handle.Client.GetReplicationJobsNowAsync(cancellationToken);
        var targetObstacle = handle.Cluster.Current.Node(targetNode.Value) is { Missing: false } target
            ? ReplicationRules.FindTargetObstacle(view, handle.Guest, volumes, target, jobs)
            : new($"the cluster has no node {targetNode}");
        if (targetObstacle is not null)
        {
            throw new WrongStateException($"Cannot replicate {name}: {targetObstacle.Reason}.", "target_node")
            {
                Cause = targetObstacle.Cause,
            };
        }

        var copied = ReplicationRules.GetReplicatedVolumes(view, handle.Guest, volumes);
        List<PlanWarning> warnings =
        [
            PlanWarning.Note($"The first run starts within a minute and copies the disks to {targetNode} in full."),
        ];
        if (volumes.Where(v => v.IsDisk && v.SkipsReplication).Select(v => v.Slot).ToList() is [_, ..] skipped)
        {
            warnings.Add($"Set to skip replication, and missing after a failover: {PlanText.FormatList(skipped)}.");
        }

        if (handle.Guest.Type is GuestType.Vm)
        {
            warnings.Add(PlanWarning.Note("A replicated VM can be live-migrated only to a node that has a replica."));
        }

        var timing = await NodeSchedule.DescribeAsync(
            schedule,
            isEnabled: true,
            view,
            handle.Client,
            time.GetUtcNow(),
            cancellationToken
        );
        var rate = rateMbps?.ToString(CultureInfo.InvariantCulture);
        var limit = rate is null ? "" : $", at up to {rate} MB/s";
        var plan = new Plan
        {
            Summary =
                $"Replicate {name} from {handle.Guest.Node} to {targetNode} "
                + $"{ReplicationEvaluator.DescribeSchedule(schedule)}{limit}.",
            Changes =
            [
                .. copied.Select(v => new Change(v.Slot, null, $"replicated to {v.Storage} on {targetNode}")),
                .. timing,
            ],
            WarningDetails = warnings,
            Undo = "remove the job, which also deletes the replica",
        };
        var id = Enumerable
            .Range(0, jobs.Count + 1)
            .Select(number => string.Create(CultureInfo.InvariantCulture, $"{handle.Vmid}-{number}"))
            .First(candidate => jobs.All(job => job.Id != candidate));
        RequestParameters values = new()
        {
            ["type"] = ["local"],
            ["target"] = [targetNode.Value],
            ["schedule"] = [schedule.Trim()],
            ["rate"] = rate is null ? [] : [rate],
        };
        return new(plan, (run, cancellationToken) => CreateAsync(handle, id, values, run, cancellationToken));
    }

    [
        Tool(Tier.Yellow, Scope = ScopeAccess.AnyScope, TimeoutSeconds = Day),
        Description("Runs a guest's existing replication jobs now, and waits for the result.")
    ]
    [Examples(
        "run the replication of {guest} now",
        "sync the replica of {guest}",
        "retry the failed replication job of {guest}",
        "trigger replication for {guest} immediately"
    )]
    [ReadBack("each job's last run")]
    [Phrase("run the replication of {guest}[ to {target_node}]")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.Slow)]
    [NeedsPrivileges(AclPaths.Guest, "VM.Replicate", MinVersion = 9)]
    [NeedsPrivileges(AclPaths.Storages, "Datastore.Allocate", MaxVersion = 8)]
    public async Task<Planned<ReplicationReport>> RunReplicationAsync(
        [Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest,
        [Description("only the job to this node")] NodeName? targetNode = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        await TargetResolver.RequireUnlockedAsync(handle, cancellationToken);
        var jobs = await SelectJobsAsync(handle, targetNode, cancellationToken);
        var plan = new Plan
        {
            Summary =
                $"Replicate {handle.Guest.DisplayName} to {PlanText.FormatList(jobs.Select(job => job.Target!))} now.",
            Duration = "starts within a minute",
        };
        return new(plan, (run, cancellationToken) => RunJobsAsync(handle, jobs, run, cancellationToken));
    }

    private static async Task<List<ReplicationJob>> SelectJobsAsync(
        GuestHandle handle,
        NodeName? targetNode,
        CancellationToken cancellationToken
    )
    {
        var name = handle.Guest.DisplayName;
        var jobs = (await handle.Client.GetNodeReplicationNowAsync(handle.Guest.Node, cancellationToken))
            .Where(job => job.Guest == handle.Vmid && job.RemoveJob is null)
            .Where(job => targetNode is null || job.Target == targetNode.Value.Value)
            .ToList();
        if (jobs.Count == 0)
        {
            throw new WrongStateException(
                $"{name} has no replication job{(targetNode is null ? "" : $" to {targetNode}")}."
            );
        }

        var enabled = jobs.FindAll(job => job.Disable is not true);
        if (enabled.Count == 0)
        {
            throw new WrongStateException($"The replication of {name} is disabled. Enable the job in Proxmox.");
        }

        foreach (var job in enabled)
        {
            if (job.Pid is not null)
            {
                throw new WrongStateException($"The replication of {name} to {job.Target} is already running.");
            }

            if (handle.Cluster.Unfiltered.Node(job.Target ?? "")?.Status is not NodeStatus.Online)
            {
                throw new WrongStateException($"Cannot replicate {name}: {job.Target} is not online.")
                {
                    Cause = CauseCode.NodeOffline,
                };
            }
        }

        return enabled;
    }

    private async Task<ReplicationReport> CreateAsync(
        GuestHandle handle,
        string id,
        RequestParameters values,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var call = SettingCall.ForTool(SettingObject.Post, "replication-job", id, values);
        await writer.WriteAsync(call, handle.Cluster, run, cancellationToken);
        return new(handle.Cluster.Key, handle.Vmid, [id])
        {
            Undo = UndoCall.ForNewObject(handle.Cluster, $"/cluster/replication/{id}", run.Caller),
        };
    }

    private async Task<ReplicationReport> RunJobsAsync(
        GuestHandle handle,
        List<ReplicationJob> jobs,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        try
        {
            foreach (var job in jobs)
            {
                await runner.RunAsync(handle, job, run, cancellationToken);
            }
        }
        finally
        {
            await refresher.PublishAsync(handle.Cluster, handle.Client);
        }

        return new(handle.Cluster.Key, handle.Vmid, [.. jobs.Select(job => job.Id)]);
    }
}
