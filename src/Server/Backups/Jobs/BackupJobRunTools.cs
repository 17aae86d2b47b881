using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Backups.Actions;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.Privileges;
using Jarvis.Server.Clusters.Rules;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Backups.Jobs;

/// <summary>A finished run of a backup job, with one task per node.</summary>
public sealed record BackupJobRunReport(string Cluster, string Job, IReadOnlyList<TaskReport> Tasks);

/// <summary>Runs a backup job. Proxmox has no endpoint for that, so each node gets a vzdump call with its options.</summary>
internal sealed class BackupJobRunTools(TargetResolver resolver, ProxmoxTaskRunner taskRunner)
{
    [Limit("Time for which Jarvis follows a backup job that it has started")]
    private const int TwelveHours = 43_200;

    [
        Tool(
            Tier.Red,
            Outside = true,
            Scope = ScopeAccess.WholeClusters,
            TimeoutSeconds = TwelveHours,
            Plan = nameof(PlanRunBackupJobAsync)
        ),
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
    public async Task<BackupJobRunReport> RunBackupJobAsync(
        [Description("ID from get_backup_jobs"), ValuesFrom("get_backup_jobs"), MaxLength(BackupJobTools.MaxIdLength)]
            string job,
        ToolRun run,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (liveCluster, client) = resolver.GetCluster(cluster);
        var settings = await BackupJobTools.ReadJobAsync(client, job, cancellationToken);
        var options = await client.GetBackupJobOptionsAsync(job, cancellationToken);
        var guests = settings.SelectGuests(liveCluster.Current.View);
        var nodes = guests.Select(guest => guest.Node).Distinct();

        // As in a scheduled run, all nodes start together, and a failure on one does not stop the others.
        var results = await Task.WhenAll(nodes.Order(StringComparer.Ordinal).Select(RunOnNodeAsync));
        var errors = results.Select(result => result.Error).OfType<string>().ToList();
        return errors.Count == 0
            ? new(liveCluster.Key, job, [.. results.Select(result => result.Value!)])
            : throw new TaskFailedException(string.Join(' ', errors));

        async Task<Result<TaskReport, string>> RunOnNodeAsync(string node)
        {
            if (liveCluster.Current.Node(node) is not { Status: NodeStatus.Online })
            {
                return $"{node} is not online, so its guests were not backed up.";
            }

            var operation = $"Running {settings.Description} on {node}";
            try
            {
                var task = await taskRunner.RunAsync(
                    liveCluster,
                    client,
                    operation,
                    token => client.RunBackupJobAsync(node, options, token),
                    run,
                    cancellationToken
                );
                if (settings["storage"] is { } storage)
                {
                    await run.RequireBackupsAsync(
                        client,
                        task,
                        storage,
                        [.. guests.Where(guest => guest.Node == node)]
                    );
                }
                else
                {
                    run.Report(Verification.Unverifiable("the job names no storage whose backups Proxmox could list"));
                }

                return task;
            }
            catch (TaskFailedException e)
            {
                return e.Message;
            }
            catch (ProxmoxException e) when (PermissionDenial.FromRequest(e, resolver.GetTokenId(liveCluster)) is null)
            {
                return $"{operation}: {e.Message}";
            }
        }
    }

    private async Task<Plan> PlanRunBackupJobAsync(string job, ClusterKey? cluster, CancellationToken cancellationToken)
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
        return settings.SelectGuests(view).Count == 0
            ? throw new WrongStateException($"Cannot run {settings.Description}: it selects no existing guest.")
            : BackupJobPlans.ForRun(settings, options, view);
    }
}
