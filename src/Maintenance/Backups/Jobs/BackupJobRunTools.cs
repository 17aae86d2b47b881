using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>Runs a backup job. Proxmox has no endpoint for that, so each node gets a vzdump call with its options.</summary>
internal sealed class BackupJobRunTools(
    TargetResolver resolver,
    ProxmoxTaskRunner taskRunner,
    BackupDataReader backupData
)
{
    private const int MaxParallelReadBacks = 4;

    [Limit("Time for which Jarvis follows a backup job that it has started")]
    private const int TwelveHours = 43_200;

    [
        Tool(Tier.Red, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = TwelveHours, PlansManyGuests = true),
        ClusterWide
    ]
    [Description("Runs a backup job now, on all nodes at once, and prunes old backups by the job's retention.")]
    [Examples(
        "run the backup job now",
        "trigger the nightly backup early",
        "kick off the scheduled backup job",
        "start backup job {name}",
        "rerun last night's vzdump job"
    )]
    [ReadBack("the backups on the storage")]
    [Phrase("run the backup job {job_name}", "run a backup job")]
    [Traits(ToolTraits.PublicPlan)]
    [ReportsTargets]
    public async Task<Planned> RunBackupJobAsync(
        [Description("ID from get_backup_jobs"), ValuesFrom("get_backup_jobs"), MaxLength(BackupJobTools.MaxIdLength)]
            string job,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (liveCluster, client) = resolver.GetCluster(cluster);
        var settings = await BackupJobTools.ReadJobAsync(client, job, cancellationToken);
        var options = await client.GetBackupJobOptionsAsync(job, cancellationToken);
        // Leaving out a hook script could produce an inconsistent backup.
        if (RootOnly.FindOptionThatPreventsRun(options.Select(o => o.Key)) is { } rootOnly)
        {
            var arguments = options.SelectMany(o => o.Key == "vmid" ? o.Value.Split(',') : [$"--{o.Key}", o.Value]);
            throw RootOnly.Refuse(
                $"Cannot run {settings.Description}: it has the {rootOnly} option, so",
                "run it",
                settings["node"] ?? "each node",
                ["vzdump", .. arguments]
            );
        }

        var view = liveCluster.Current.View;
        var pruner = settings.ToPruner(job, view);
        if (pruner.Guests.Count == 0)
        {
            throw new WrongStateException($"Cannot run {settings.Description}: it selects no existing guest.");
        }

        var reachable = pruner.Guests.Where(guest => liveCluster.Current.Node(guest.Node)?.Status is NodeStatus.Online);
        var forecast = await new PruningPredictor(liveCluster, client).PredictAsync(
            pruner with
            {
                Name = BackupJobPruning.ThisJob,
                Guests = [.. reachable],
                RunsNow = true,
            },
            cancellationToken
        );
        var plan = PruningText.AddTo(BackupJobPlans.ForRun(settings, options, view), forecast);
        var guests = settings.SelectGuests(view);
        return new(plan, async (run, cancellationToken) =>
        {
            await LastBackups.ProtectAsync(forecast.AtRisk, liveCluster, client, cancellationToken);
            await RunAsync(liveCluster, settings, options, guests, run, cancellationToken);
        });
    }

    private static async Task ReadBackAsync(
        ProxmoxClient client,
        TaskReport task,
        string storage,
        GuestView guest,
        ToolRun run
    )
    {
        // A read-back belongs to the target that its flow began last.
        run.Begin(guest.DisplayName);
        try
        {
            await run.RequireBackupAsync(client, task, storage, guest);
            run.Record(TargetResult.Done(guest.DisplayName));
        }
        catch (TaskFailedException e)
        {
            run.Record(TargetResult.Failed(guest.DisplayName, e.Message));
        }
    }

    /// <summary>One guest's failure fails the node's task, and only the log has the result of each guest.</summary>
    private async Task RecordFromLogAsync(
        LiveCluster cluster,
        Upid task,
        List<GuestView> guests,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var log = await backupData.GetBackupLogAsync(cluster, task.ToString(), cancellationToken);
        // If no guest has failed, the error is the job's own, such as that of its hook script.
        if (log is null || log.ErrorsByVmid.Values.All(error => error is null))
        {
            return;
        }

        foreach (var guest in guests.Where(guest => log.ErrorsByVmid.ContainsKey(guest.Vmid)))
        {
            var error = log.ErrorsByVmid[guest.Vmid];
            run.Record(new(guest.DisplayName, error is null ? TargetOutcome.Done : TargetOutcome.Failed, error));
        }
    }

    private async Task RunAsync(
        LiveCluster liveCluster,
        BackupJobSettings settings,
        IReadOnlyList<KeyValuePair<string, string>> options,
        IReadOnlyList<GuestView> guests,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var client = resolver.GetClient(liveCluster);
        run.Expect("Backed up", "guest", guests.Select(guest => guest.DisplayName));

        // As in a scheduled run, all nodes start together, and a failure on one does not stop the others.
        var nodes = guests.GroupBy(guest => guest.Node).OrderBy(node => node.Key, StringComparer.Ordinal);
        await Task.WhenAll(nodes.Select(node => RunOnNodeAsync(node.Key, [.. node])));

        async Task RunOnNodeAsync(string node, List<GuestView> onNode)
        {
            if (liveCluster.Current.Node(node) is not { Status: NodeStatus.Online })
            {
                Record(onNode, TargetOutcome.Skipped, $"{node} is not online.");
                return;
            }

            onNode.ForEach(guest => run.Begin(guest.DisplayName));
            Upid? upid = null;
            try
            {
                var task = await taskRunner.RunAsync(
                    liveCluster,
                    client,
                    $"Running {settings.Description} on {node}",
                    async token => upid = await client.RunBackupJobAsync(node, options, token),
                    run,
                    cancellationToken
                );
                if (settings["storage"] is { } storage)
                {
                    await Parallel.ForEachAsync(
                        onNode,
                        new ParallelOptions { MaxDegreeOfParallelism = MaxParallelReadBacks },
                        async (guest, _) => await ReadBackAsync(client, task, storage, guest, run)
                    );
                }
                else
                {
                    run.Report(Verification.Unverifiable("the job names no storage whose backups Proxmox could list"));
                    Record(onNode, TargetOutcome.Done, null);
                }
            }
            catch (TaskFailedException e)
            {
                Record(onNode, TargetOutcome.Failed, e.Message);
                if (upid is not null)
                {
                    await RecordFromLogAsync(liveCluster, upid, onNode, run, cancellationToken);
                }
            }
            catch (OutcomeUnknownException e)
            {
                Record(onNode, TargetOutcome.Unknown, e.Message);
            }
            catch (ProxmoxException e) when (PermissionDenial.FromRequest(e, resolver.GetTokenId(liveCluster)) is null)
            {
                Record(onNode, TargetOutcome.Failed, e.Message);
            }
        }

        void Record(List<GuestView> onNode, TargetOutcome outcome, string? detail) =>
            onNode.ForEach(guest => run.Record(new(guest.DisplayName, outcome, detail)));
    }
}
