using System.Collections.Concurrent;

namespace Jarvis.Safety;

/// <summary>Reads the guests and nodes of a job, to tell the job's own changes from those of anyone else.</summary>
internal sealed class JobStateReader(KernelContext context)
{
    private const int MaxParallelLookups = 8;

    /// <summary>Reading all targets can take this many times as long as planning one call.</summary>
    private const int TimeoutFactor = 6;

    /// <summary>Returns the refusal if a target of the next or a later step has a change that matters, or null.</summary>
    /// <param name="job">The job.</param>
    /// <param name="reconfigured">Receives the targets that have any outside change.</param>
    /// <param name="cancellationToken">Cancels the reads.</param>
    public async Task<Verdict?> FindOutsideChangeAsync(
        StoredJob job,
        HashSet<Target> reconfigured,
        CancellationToken cancellationToken
    )
    {
        // A guest that a remaining step creates or waits for has no expected state until then.
        HashSet<Target> unsettled = [];
        HashSet<Target> needed = [];
        foreach (var step in job.Steps.Skip(job.Results.Count))
        {
            unsettled.UnionWith(step.Waits is WaitKind.Task ? step.Changes : []);
            needed.UnionWith(step.Needs.Except(unsettled));
            unsettled.UnionWith(step.NewGuest is { } newGuest ? [newGuest] : []);
        }

        var states = await ReadAsync(needed, cancellationToken);
        reconfigured.UnionWith(ListReconfigured(job, states.Values.OfType<TargetState>()));
        return needed.Select(target => Compare(job, target, states[target])).FirstOrDefault(r => r is not null);
    }

    /// <summary>Lists the targets that were changed outside the job, now or before an earlier step.</summary>
    public static IEnumerable<Target> ListReconfigured(StoredJob job, IEnumerable<TargetState> states) =>
        from state in states
        join expected in job.Expected on state.Target equals expected.Target
        where expected.IsReconfigured || state.Fingerprint != expected.Fingerprint
        select state.Target;

    /// <summary>Returns the refusal if the target differs from its expected state in a way that matters, or null.</summary>
    public static Verdict? Compare(StoredJob job, Target target, TargetState? state)
    {
        var expected = job.Expected.FirstOrDefault(e => e.Target == target);
        var name = state is null ? target.ToString() : ProtectedTargets.Describe(state);
        var problem = state switch
        {
            null => "no longer exists, or is outside the requester's scope",
            _ when expected?.Fingerprint is null => "could not be read after an earlier step changed it",
            _ when state.Identity != expected.Identity => "was replaced after the job was approved",
            _ when HasRelevantChange(job, expected, state) => "was changed outside this job",
            _ => null,
        };
        return problem is null
            ? null
            : new(VerdictCode.DenyState, $"The target {name} {problem}.") { Cause = CauseCode.TargetsChanged };
    }

    /// <summary>Returns the expected states with the changes of a step that has just ended.</summary>
    public async Task<IReadOnlyList<ExpectedState>> ReadAfterAsync(
        StoredJob job,
        int index,
        HashSet<Target> reconfigured
    )
    {
        var step = job.Steps[index];
        var changed = step.Changes.Intersect(job.Steps.Skip(index + 1).SelectMany(later => later.Needs)).ToList();
        try
        {
            return Replace(job, step, await ReadAsync(changed, CancellationToken.None), reconfigured);
        }
        catch (Exception)
        {
            // The next step is refused, with a message that names the target.
            return Forget(job, step);
        }
    }

    /// <summary>Whether the guests of a step are still those that the job was approved for.</summary>
    public async Task<bool> HasSameGuestsAsync(StoredJob job, ApprovedStep step, CancellationToken cancellationToken)
    {
        var states = await ReadAsync(step.Needs, cancellationToken);
        return job.Expected.All(e => !states.TryGetValue(e.Target, out var state) || state?.Identity == e.Identity);
    }

    /// <summary>Returns the expected states after a step whose changes are not known.</summary>
    public static IReadOnlyList<ExpectedState> Forget(StoredJob job, ApprovedStep step) =>
        [.. job.Expected.Select(e => step.Changes.Contains(e.Target) ? e with { Fingerprint = null } : e)];

    private static bool HasRelevantChange(StoredJob job, ExpectedState expected, TargetState state)
    {
        if (state.Fingerprint == expected.Fingerprint)
        {
            return false;
        }

        var remaining = job.Steps.Skip(job.Results.Count).Where(step => step.Needs.Contains(state.Target));
        if (expected.Condition is null || remaining.Any(step => step.BindsEverything))
        {
            return true;
        }

        var current = BoundTarget.Create(new(state, Effect.Changes));
        var approved = current with { Fingerprint = expected.Fingerprint!, Condition = expected.Condition };
        return BasisComparer.CompareTarget(approved, current).Any();
    }

    private static List<ExpectedState> Replace(
        StoredJob job,
        ApprovedStep step,
        IReadOnlyDictionary<Target, TargetState?> states,
        HashSet<Target> reconfigured
    )
    {
        var expected = job.Expected.ToDictionary(e => e.Target);
        foreach (var (target, state) in states)
        {
            var identity = target == step.NewGuest ? state?.Identity : expected.GetValueOrDefault(target)?.Identity;
            expected[target] = new(target, state?.Fingerprint, identity)
            {
                Condition = state?.Condition,
                IsReconfigured =
                    reconfigured.Contains(target) || expected.GetValueOrDefault(target)?.IsReconfigured is true,
            };
        }

        return [.. expected.Values];
    }

    private async Task<IReadOnlyDictionary<Target, TargetState?>> ReadAsync(
        IEnumerable<Target> targets,
        CancellationToken cancellationToken
    )
    {
        using var timeout = new CancellationTokenSource(context.Rules.Options.PlanWithin * TimeoutFactor, context.Time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        var states = new ConcurrentDictionary<Target, TargetState?>();
        await Parallel.ForEachAsync(
            targets,
            new ParallelOptions { MaxDegreeOfParallelism = MaxParallelLookups, CancellationToken = linked.Token },
            async (target, token) =>
            {
                var query = new TargetQuery(target.Kind, target.Id, target.Cluster) { Effect = Effect.Changes };
                var matches = ScopeRules.Filter(await context.Host.Find(query, token), AmbientScope.Current);
                states[target] = matches is [var state] ? state : null;
            }
        );
        return states;
    }
}
