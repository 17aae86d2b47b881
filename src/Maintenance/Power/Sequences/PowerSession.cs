using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Power;

/// <summary>Ends a run that was asked to pause. The message is the reason.</summary>
public sealed class SequencePausedException(string message) : Exception(message);

/// <summary>One authorized run of a shutdown or start, and its progress. Parallel steps may use it.</summary>
internal sealed class PowerSession(
    LiveCluster cluster,
    ToolRun run,
    LongRun longRun,
    PowerSequence sequence,
    PowerSessionServices services
)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private readonly ConcurrentDictionary<string, string> _problemsByTarget = new(StringComparer.Ordinal);
    private readonly ConcurrentQueue<string> _failedSteps = new();

    public LiveCluster Cluster => cluster;

    public ToolRun Run => run;

    public PowerSequence Sequence { get; private set; } = sequence;

    public IReadOnlyCollection<string> FailedSteps => _failedSteps;

    public ProxmoxClient Client => services.Resolver.GetClient(cluster);

    public DateTimeOffset Now => services.Time.GetUtcNow();

    public Task SaveAsync(Func<PowerSequence, PowerSequence> change)
    {
        lock (_lock)
        {
            Sequence = change(Sequence) with { UpdatedAt = Now };
        }

        return services.Store.SaveAsync(() => Sequence);
    }

    public Task SaveGuestsAsync(IEnumerable<SequenceGuest> guests, Func<SequenceGuest, SequenceGuest> change)
    {
        var vmids = guests.Select(guest => guest.Vmid).ToHashSet();
        return SaveAsync(s => s with { Guests = [.. s.Guests.Select(g => vmids.Contains(g.Vmid) ? change(g) : g)] });
    }

    public Task SaveNodeAsync(SequenceNode node) =>
        SaveAsync(s => s with { Nodes = [.. s.Nodes.Select(other => other.Name == node.Name ? node : other)] });

    /// <summary>Names nodes or guests that the run is to stop or start.</summary>
    public void Expect(IEnumerable<string> targets)
    {
        if (targets.Any())
        {
            run.Expect(Sequence.State is PowerSequenceState.Starting ? "Started" : "Shut down", "resource", targets);
        }
    }

    public bool HasFailed(string target) => _problemsByTarget.ContainsKey(target);

    /// <summary>Records that a node or guest has reached its state, unless a problem has failed it.</summary>
    public void RecordDone(string target, string? detail = null)
    {
        if (!HasFailed(target))
        {
            run.Record(TargetResult.Done(target, detail));
        }
    }

    /// <summary>Records something that went wrong but does not stop the run.</summary>
    /// <param name="problem">A sentence.</param>
    /// <param name="target">The node or guest that has failed. Null for a remark.</param>
    public Task AddProblemAsync(string problem, string? target = null)
    {
        if (target is not null)
        {
            // The first problem is the cause of the later ones.
            run.Record(TargetResult.Failed(target, _problemsByTarget.GetOrAdd(target, problem)));
        }

        string[] redacted = [run.Redact(problem)];
        return SaveAsync(s =>
            s.State is PowerSequenceState.Starting
                ? s with
                {
                    StartProblems = [.. s.StartProblems.Union(redacted, StringComparer.Ordinal)],
                }
                : s with
                {
                    ShutdownProblems = [.. s.ShutdownProblems.Union(redacted, StringComparer.Ordinal)],
                }
        );
    }

    /// <summary>Records the failure of a step that concerns no single node or guest. The run continues.</summary>
    public Task AddFailedStepAsync(string problem)
    {
        _failedSteps.Enqueue(problem);
        return AddProblemAsync(problem);
    }

    /// <summary>Runs a part whose failure must not stop the run. Returns false if it failed.</summary>
    /// <param name="action">Completes "Could not …".</param>
    /// <param name="part">The calls to Proxmox.</param>
    /// <param name="target">The node or guest that the part stops or starts, if any.</param>
    public async Task<bool> TryAsync(string action, Func<Task> part, string? target = null)
    {
        try
        {
            await part();
            return true;
        }
        catch (Exception e) when (e is ProxmoxException or TaskFailedException)
        {
            var problem = $"Could not {action}: {e.Message.TrimEnd('.')}.";
            await (target is null ? AddFailedStepAsync(problem) : AddProblemAsync(problem, target));
            return false;
        }
    }

    public async Task BeginStepAsync(PowerSequenceStep step, string label, CancellationToken cancellationToken)
    {
        await RequireMayContinueAsync(cancellationToken);
        await SaveAsync(s => s with { Step = step, GuestStage = null });
        longRun.BeginStage(label);
    }

    /// <exception cref="WrongStateException">The gate's rules no longer allow the run.</exception>
    /// <exception cref="SequencePausedException">The run was asked to pause.</exception>
    public async Task RequireMayContinueAsync(CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (await run.FindRefusalAsync(cancellationToken) is { } refusal)
        {
            throw new WrongStateException(refusal);
        }

        ThrowIfPaused();
    }

    /// <summary>Polls a condition, and returns false after the timeout. A failed read counts as not yet.</summary>
    /// <exception cref="SequencePausedException">The run was asked to pause.</exception>
    public async Task<bool> WaitUntilAsync(
        Func<Task<bool>> condition,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var startedAt = services.Time.GetTimestamp();
        while (true)
        {
            try
            {
                if (await condition())
                {
                    return true;
                }
            }
            catch (ProxmoxException)
            {
                // Nodes, storages and Ceph come and go during a sequence.
            }

            if (services.Time.GetElapsedTime(startedAt) >= timeout)
            {
                return false;
            }

            await Task.Delay(PollInterval, services.Time, cancellationToken);
            ThrowIfPaused();
        }
    }

    public Task DelayAsync(TimeSpan delay, CancellationToken cancellationToken) =>
        WaitUntilAsync(() => Task.FromResult(false), delay, cancellationToken);

    private void ThrowIfPaused()
    {
        // A node that has been told to power off cannot be held back, so the others follow.
        var canPause = Sequence.Step is not PowerSequenceStep.PowerOff;
        if (canPause && longRun.PauseReason is { } reason)
        {
            throw new SequencePausedException(reason);
        }
    }
}

/// <summary>What every <see cref="PowerSession"/> needs.</summary>
internal sealed record PowerSessionServices(PowerSequenceStore Store, TargetResolver Resolver, TimeProvider Time);
