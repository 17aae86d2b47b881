using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>Tools for Proxmox Backup Server.</summary>
internal sealed class PbsTools(PbsRegistry registry, TimeProvider time)
{
    private const string ServerDescription = "key or name; optional with one server";
    private const int MaxFailedPolls = 4;
    private const int MaxPolls = 30;
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);

    [Tool(Tier.Green)]
    [Description(
        "Proxmox Backup Server (PBS) status: datastore usage and forecast, snapshot and verification counts per "
            + "namespace, and verify, prune, sync and garbage collection jobs."
    )]
    [Examples(
        "how is the backup server doing",
        "PBS status",
        "how full is the PBS datastore",
        "did the verify job pass",
        "when did garbage collection last run",
        "is the offsite sync job working",
        "Proxmox Backup Server prune jobs and namespaces",
        "is the backup server healthy",
        "do I have an offsite copy",
        "are old backups being pruned",
        "how much room is left on the backup server",
        "what is the deduplication factor",
        "have the PBS backups been verified",
        "is the remote sync up to date",
        "is there space left on the backup server",
        "how well does {storage} deduplicate",
        "when was the last verify",
        "when did {storage} last run garbage collection",
        "are the backups on {storage} verified",
        "is my backup server reachable"
    )]
    [Title("Backup server status")]
    [Headline(
        "{items#backup server}[, {items(error)#} unreachable].[ Jobs: {items.jobs.status:tally}.]",
        "No backup server is connected."
    )]
    [ShowWarning("items", "{name}: {error:sentence}")]
    [ShowWarning("items.jobErrors")]
    [ShowWarning("items.missingPrivileges", "The API token lacks {privilege} on {path}.")]
    [ShowTable("items", "Server: name | address | version | lastSeenAt | Notes: {?asleep}asleep")]
    [ShowTable(
        "items.datastores",
        "Datastore: name | usedBytes/totalBytes | Full: estimatedFullAt",
        "Failed verifications: namespaces(failedVerification).failedVerification | Notes: [{error}, ][{paused}]"
    )]
    [ShowTable("items.jobs", "Job: {type} of {datastore} | status | lastRunAt | nextRunAt | reason")]
    public async Task<Rows<PbsServerView>> GetPbsStatusAsync(
        [MaxLength(60), Description("key or name; default: all")] string? server = null,
        CancellationToken cancellationToken = default
    )
    {
        var connections = await FindAsync(server, cancellationToken);
        var states = await Task.WhenAll(connections.Select(c => c.GetStateAsync(cancellationToken)));
        return new(
            [.. states.Select(state => state.ToView())],
            0,
            [.. states.Where(state => state.Error is not null).Select(s => new UnreadSource(s.Name, s.Error!))]
        );
    }

    [Tool(Tier.Yellow, TimeoutSeconds = 300, Raise = nameof(RaiseRunPbsJob)), ClusterWide]
    [Description(
        "Runs a verify, prune, sync or garbage collection (gc) job on a Proxmox Backup Server. "
            + "Waits up to a minute; a longer job continues and has the status running."
    )]
    [Examples(
        "run garbage collection on PBS",
        "start the verify job on the backup server",
        "prune the PBS datastore now",
        "trigger the offsite sync job",
        "verify my backups",
        "run GC on the datastore"
    )]
    [ReadBack("the job's last run on the backup server")]
    [Destructive(Argument = "type", Values = ["prune", "sync"])]
    [Title("Run backup server job")]
    [Phrase("start the {type} job {job} on the backup server[ {server}]")]
    [Traits(ToolTraits.PublicPlan)]
    public async Task<Planned<PbsJobRun>> RunPbsJobAsync(
        PbsJobType type,
        [Length(1, 64), Description("job ID from get_pbs_status; for gc, the datastore"), ValuesFrom("get_pbs_status")]
            string job,
        [MaxLength(60), Description(ServerDescription)] string? server = null,
        CancellationToken cancellationToken = default
    )
    {
        try
        {
            var (connection, client) = await GetServerAsync(server, cancellationToken);
            var (view, row) = await GetRunnableJobAsync(connection.State, client, type, job, cancellationToken);
            var plan = CreatePlan(connection, type, view, row);
            return new(plan, (run, cancellationToken) =>
                RunJobAsync(connection, client, type, job, run, cancellationToken)
            );
        }
        catch (ReadFailedException e)
        {
            throw new WrongStateException(e.Message, "server");
        }
    }

    private static Raised? RaiseRunPbsJob(PbsJobType type) =>
        type is PbsJobType.Prune or PbsJobType.Sync
            ? new(Tier.Red, $"a {type.GetLabel()} job can delete backups")
            : null;

    private static Plan CreatePlan(PbsConnection connection, PbsJobType type, PbsJobView view, PbsJobRow row)
    {
        var location = $"{view.Datastore}/{view.Namespace}".TrimEnd('/');
        return new()
        {
            Summary = $"Start the {view.GetTitle()} on {connection.Settings.Name}.",
            WarningDetails = type switch
            {
                PbsJobType.Prune =>
                [
                    PlanWarning.DataLoss(
                        $"The job will delete the snapshots in {location} that exceed {view.Details}."
                    ),
                    PlanWarning.DataLoss(
                        "Child namespaces will be pruned too, unless the job's max-depth excludes them."
                    ),
                ],
                PbsJobType.Sync =>
                [
                    new(
                        $"The job will sync {location}: {view.Details}.",
                        row.RemoveVanished ? WarningSeverity.DataLoss : WarningSeverity.Note
                    ),
                ],
                PbsJobType.Verify =>
                [
                    PlanWarning.Note($"The job will read the snapshots in {location}, which loads the server's disks."),
                ],
                _ => [PlanWarning.Note("The job will free the chunks that no snapshot uses.")],
            },
            Binds = [connection.Settings.Address.AbsoluteUri, location, view.Details ?? ""],
        };
    }

    private async Task<PbsJobRun> RunJobAsync(
        PbsConnection connection,
        PbsClient client,
        PbsJobType type,
        string job,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var name = connection.Settings.Name;
        string upid;
        try
        {
            upid = await client.StartJobAsync(type.ToKind(), job, cancellationToken);
        }
        catch (ProxmoxException failure) when (failure.Kind is ProxmoxFailure.OutcomeUnknown)
        {
            throw new OutcomeUnknownException(
                $"{name} did not confirm the start of {job}: {failure.Message}.",
                failure
            );
        }
        catch (ProxmoxException failure)
        {
            throw new TaskFailedException($"Cannot start {job} on {name}: {failure.Message}.");
        }

        // ToolRun.Started is not called, because the gate would look the task up in a Proxmox VE cluster.
        run.Progress($"Running {job} on {name}");
        var result = await WaitForResultAsync(client, upid, cancellationToken);
        await connection.GetFreshStateAsync(cancellationToken);
        var status = result is null ? PbsJobStatus.Running : PbsJobs.ParseResult(result);
        if (status is PbsJobStatus.Running)
        {
            run.Report(Verification.NotConfirmed($"the job is still running on {name}"));
        }
        else if (status is not (PbsJobStatus.Failed or PbsJobStatus.Unknown))
        {
            await run.VerifyAsync(async token =>
                (await client.GetJobsAsync(type.ToKind(), token)).Any(row =>
                    row.LastRunUpid == upid || row.Upid == upid
                )
                    ? Verification.Verified($"{name} lists this run as the job's last run")
                    : Verification.NotConfirmed($"{name} does not list this run as the job's last run")
            );
        }

        return status is PbsJobStatus.Failed or PbsJobStatus.Unknown
            ? throw new TaskFailedException($"The {type.GetLabel()} job {job} on {name} failed: {result}")
            : new(name, type, job, upid, status);
    }

    private static async Task<(PbsJobView View, PbsJobRow Row)> GetRunnableJobAsync(
        PbsServerState server,
        PbsClient client,
        PbsJobType type,
        string id,
        CancellationToken cancellationToken
    )
    {
        IReadOnlyList<PbsJobRow> rows;
        PbsPrivileges privileges;
        try
        {
            rows = await client.GetJobsAsync(type.ToKind(), cancellationToken);
            privileges = new(await client.GetPermissionsAsync(cancellationToken));
            var (configs, _) = await client.TryAsync(
                client.GetDatastoreListAsync(cancellationToken),
                cancellationToken
            );
            server = server with { Datastores = [.. (configs ?? []).Select(PbsDatastoreLister.FromConfig)] };
        }
        catch (ProxmoxException failure)
        {
            throw new ReadFailedException(PbsStateReader.Describe(server.Name, failure));
        }

        var row = rows.FirstOrDefault(r => (r.Id ?? r.Store) == id);
        // The server does not list the garbage collection of a datastore that is closed.
        var datastore = type is PbsJobType.Gc ? id : row?.Store;
        var onlyReads = type is PbsJobType.Verify || row?.SyncDirection is "push";
        if (server.FindDatastore(datastore) is { } store && (onlyReads ? store.IsClosed : store.IsPaused))
        {
            throw new WrongStateException(
                $"Cannot start the {type.GetLabel()} job: datastore {store.Name} is {store.PauseReason}.",
                "job"
            );
        }

        if (row is null)
        {
            throw new WrongStateException(
                $"{server.Name} has no {type.GetLabel()} job {PlainText.Shown(id, 64)}. "
                    + $"Visible jobs: {string.Join(", ", rows.Select(r => r.Id ?? r.Store).DefaultIfEmpty("none"))}.",
                "job"
            );
        }

        var job = PbsJobs.Create(type, row, server);
        if (job.Status is PbsJobStatus.Running or PbsJobStatus.Disabled)
        {
            var state = job.Status is PbsJobStatus.Running ? "already running" : "disabled";
            throw new WrongStateException($"The {job.GetTitle()} on {server.Name} is {state}.", "job");
        }

        var lacking = privileges.FindLacking(type, row).Select(p => $"{p.Privilege} on {p.Path}").ToList();
        return lacking.Count == 0
            ? (job, row)
            : throw new WrongStateException(
                $"Cannot start the {job.GetTitle()}: the API token lacks {string.Join(" and ", lacking)}."
            );
    }

    /// <summary>Returns the exit status, or null if the task is still running.</summary>
    private async Task<string?> WaitForResultAsync(PbsClient client, string upid, CancellationToken cancellationToken)
    {
        var failures = 0;
        for (var poll = 0; poll < MaxPolls; poll++)
        {
            await Task.Delay(PollInterval, time, cancellationToken);
            try
            {
                if (await client.GetTaskAsync(upid, cancellationToken) is { Status: "stopped" } task)
                {
                    return task.Exitstatus ?? "unknown";
                }
            }
            catch (ProxmoxException failure) when (failure.IsTransient && ++failures < MaxFailedPolls)
            {
                // The job continues, and the next poll may see it.
            }
            catch (ProxmoxException failure)
            {
                throw new OutcomeUnknownException(
                    $"The job started, but its result is unknown: {failure.Message}.",
                    failure
                );
            }
        }

        return null;
    }

    private async Task<(PbsConnection Connection, PbsClient Client)> GetServerAsync(
        string? server,
        CancellationToken cancellationToken
    )
    {
        var matches = await FindAsync(server, cancellationToken);
        return matches switch
        {
            [{ Client: { } client } connection] => (connection, client),
            [var connection] => throw new ReadFailedException(connection.State.Error!),
            _ => throw new ReadFailedException($"Specify the server: {ListKeys(matches)}."),
        };
    }

    private async Task<IReadOnlyList<PbsConnection>> FindAsync(string? server, CancellationToken cancellationToken)
    {
        var all = await registry.ListWithDemoAsync(cancellationToken);
        if (all.Count == 0)
        {
            throw new ReadFailedException(
                "No Proxmox Backup Server is connected. An administrator can add one under Backups → Backup servers."
            );
        }

        if (server is null)
        {
            return all;
        }

        var match = all.FirstOrDefault(c => c.Settings.Key == server)
            ?? all.FirstOrDefault(c => c.Settings.Name.Equals(server, StringComparison.OrdinalIgnoreCase))
            ?? throw new ReadFailedException(
                $"No backup server is named {PlainText.Shown(server, 60)}. Servers: {ListKeys(all)}."
            );
        return [match];
    }

    private static string ListKeys(IEnumerable<PbsConnection> connections) =>
        string.Join(", ", connections.Select(c => c.Settings.Key));
}

/// <summary>A job run that succeeded or is still running.</summary>
public sealed record PbsJobRun(string Server, PbsJobType Type, string Job, string Upid, PbsJobStatus Status);
