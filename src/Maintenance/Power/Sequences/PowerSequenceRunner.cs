using System.Collections.Concurrent;
using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Nodes;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Power;

/// <summary>The result of a shutdown or start. <c>Problems</c> lists what did not stop cleanly or did not come back.</summary>
public sealed record PowerSequenceReport(
    string Cluster,
    string? Node,
    PowerSequenceState State,
    string Message,
    IReadOnlyList<string> Problems
);

/// <summary>Opens or continues a sequence for an authorized run, and records how the run ends.</summary>
internal sealed class PowerSequenceRunner(
    PowerSessionServices services,
    LongRunTracker runs,
    ShutdownRunner shutdowns,
    StartRunner starts,
    PowerReporter reporter,
    ShutdownAbsence absence,
    IHostApplicationLifetime lifetime
)
{
    private readonly ConcurrentDictionary<string, string> _lastOrderlyRuns = new(StringComparer.Ordinal);

    /// <summary>Whether the run has reached its end or a pause, even if some nodes or guests have failed.</summary>
    public bool HasEndedInOrder(string cluster, string auditId) =>
        _lastOrderlyRuns.GetValueOrDefault(cluster) == auditId;

    /// <param name="cluster">The cluster.</param>
    /// <param name="node">The node to shut down, or null for all.</param>
    /// <param name="included">The protected targets that the gate has accepted.</param>
    /// <param name="outage">The power cut, if the power plan is the caller.</param>
    /// <param name="run">The authorized run.</param>
    /// <param name="cancellationToken">Stops the run.</param>
    public async Task<PowerSequenceReport> ShutDownAsync(
        LiveCluster cluster,
        string? node,
        IReadOnlyList<string> included,
        PowerOutage? outage,
        ToolRun run,
        CancellationToken cancellationToken
    ) =>
        await RunAsync(cluster, await OpenShutdownAsync(cluster, node, outage, run, cancellationToken), run, session =>
            shutdowns.ShutDownAsync(session, included, outage?.ShutdownReason, cancellationToken)
        );

    public async Task<PowerSequenceReport> StopEarlyAsync(
        LiveCluster cluster,
        PowerOutage? outage,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var sequence = await OpenShutdownAsync(cluster, null, outage, run, cancellationToken);
        return await RunAsync(
            cluster,
            sequence with
            {
                IsEarlyStop = sequence.IsEarlyStop || sequence.Nodes.Count == 0,
            },
            run,
            session => shutdowns.StopEarlyAsync(session, cancellationToken)
        );
    }

    public Task<PowerSequenceReport> StartAsync(
        LiveCluster cluster,
        PowerSequence sequence,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var nodes = GetNodesToWake(sequence);
        return RunAsync(
            cluster,
            sequence with
            {
                State = PowerSequenceState.Starting,
                Step = null,
                StartProblems = [],
            },
            run,
            session => starts.StartAsync(session, nodes, cancellationToken)
        );
    }

    /// <summary>A node that came back in an earlier start can have been shut down on purpose since.</summary>
    public static List<SequenceNode> GetNodesToWake(PowerSequence sequence) =>
        [.. sequence.Nodes.Where(node => node.IsMissing || sequence.State is not PowerSequenceState.Incomplete)];

    public static PowerSequence CreateEmpty(string cluster, string? node, DateTimeOffset now) =>
        new()
        {
            Id = Guid.NewGuid(),
            Cluster = cluster,
            Node = node,
            State = PowerSequenceState.ShuttingDown,
            StartedAt = now,
            UpdatedAt = now,
            Nodes = [],
            Guests = [],
            HaStates = [],
            ShutdownProblems = [],
            StartProblems = [],
        };

    private async Task<PowerSequence> OpenShutdownAsync(
        LiveCluster cluster,
        string? node,
        PowerOutage? outage,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var now = services.Time.GetUtcNow();
        var sequence = await services.Store.FindOpenAsync(cluster.Key, node, cancellationToken)
            ?? CreateEmpty(cluster.Key, node, now);
        if (sequence.State is PowerSequenceState.Incomplete)
        {
            // This is a new outage, which inherits what the last one could not restore.
            sequence = sequence with
            {
                StartedAt = now,
                OutageStartedAt = null,
                IsAnnounced = false,
                ShutdownProblems = [],
            };
        }

        var isAutomatic = run.Caller is Caller.PowerPlan;
        return sequence with
        {
            State = PowerSequenceState.ShuttingDown,
            Step = null,
            IsAutomatic = isAutomatic,
            IsStandalone = cluster.Unfiltered.View.Nodes.Count == 1,
            RequestedBy = isAutomatic ? null : run.Caller.Person,
            OutageStartedAt = sequence.OutageStartedAt ?? outage?.StartedAt,
            StartProblems = [],
        };
    }

    private async Task<PowerSequenceReport> RunAsync(
        LiveCluster cluster,
        PowerSequence sequence,
        ToolRun run,
        Func<PowerSession, Task> steps
    )
    {
        using var longRun = runs.TryBeginExclusive(ClusterRuns.PowerSequence, cluster.Key, run, sequence.Id)
            ?? throw new WrongStateException($"A shutdown or start is already running in {cluster.Entry.Name}.");
        var session = new PowerSession(cluster, run, longRun, sequence, services);
        var activity = sequence.State is PowerSequenceState.Starting ? "start" : "shutdown";
        try
        {
            await session.SaveAsync(s => s with { Message = null });
            await steps(session);
        }
        catch (SequencePausedException e)
        {
            await session.SaveAsync(s =>
                s with
                {
                    State = PowerSequenceState.Paused,
                    Message = $"Paused the {activity}: {e.Message.TrimEnd('.')}.",
                }
            );
            run.Report(Verification.NotConfirmed($"the {activity} was paused"));
        }
        catch (Exception e) when (lifetime.ApplicationStopping.IsCancellationRequested)
        {
            // The record stays as it is, so that the next process finds the sequence interrupted.
            throw new OutcomeUnknownException($"The server stopped during the {activity}.", e);
        }
        catch (Exception e)
        {
            var title = run.Redact($"The {activity} of {sequence.GetSubject(cluster)} did not finish.");
            var cause = run.Redact(e is OperationCanceledException ? longRun.DescribeCancellation() : e.Message);
            var message = $"{title} {cause}";
            await TrySaveMessageAsync(session, message);
            reporter.PublishFailure(session.Sequence, title, cause, run.Caller is Caller.PowerPlan);
            throw new TaskFailedException(string.Join(' ', session.Sequence.StartProblems.Prepend(message)));
        }
        finally
        {
            // After a pause, a failure or a start, the watchers must report an outage again.
            if (
                session.Sequence.State is not PowerSequenceState.Off
                && !lifetime.ApplicationStopping.IsCancellationRequested
            )
            {
                absence.Cancel(sequence);
            }
        }

        _lastOrderlyRuns[cluster.Key] = run.AuditId;
        if (session.FailedSteps.Count > 0)
        {
            throw new TaskFailedException(string.Join(' ', session.FailedSteps));
        }

        var ended = session.Sequence;
        return new(
            ended.Cluster,
            ended.Node,
            ended.State,
            ended.Message ?? "",
            [.. ended.StartProblems, .. ended.ShutdownProblems]
        );
    }

    private static async Task TrySaveMessageAsync(PowerSession session, string message)
    {
        try
        {
            await session.SaveAsync(s => s with { Message = message });
        }
        catch (DbException)
        {
            // The run's result still reports the cause, which a storage error must not replace.
        }
    }
}
