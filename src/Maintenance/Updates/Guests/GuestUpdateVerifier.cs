using System.Data.Common;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Updates;

/// <summary>The combined result of a guest's service checks. <c>Detail</c> names the checks that do not pass.</summary>
internal sealed record GuestVerification(ServiceCheckStatus Status, string Detail)
{
    /// <summary>The checks that failed in each of the last rounds.</summary>
    public IReadOnlyList<ServiceCheckRun> Failures { get; init; } = [];
}

/// <summary>Repeats a guest's service checks, or its comparison, until the result is stable.</summary>
internal sealed class GuestUpdateVerifier(Lazy<IGuestServiceChecks> checks, TimeProvider time)
{
    /// <summary>A single result proves little: a crashing service can pass once, and a healthy one can fail once.</summary>
    [Limit("Checks in a row that must pass to verify an update, or fail to roll it back")]
    private const int RequiredRounds = 3;

    [Limit("Further checks after the timeout, if the result has just changed")]
    private const int MaxExtraRounds = 2 * RequiredRounds;

    [Limit("Time between the checks after a guest update")]
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    /// <summary>Checks cannot run while a guest boots, so a short timeout alone must not make the result unknown.</summary>
    [Limit("Minimum wait after an update for a check that cannot run yet")]
    private static readonly TimeSpan MinUnknownTimeout = TimeSpan.FromMinutes(3);

    /// <summary>Runs the service checks as <see cref="RepeatAsync"/> describes.</summary>
    /// <param name="update">The guest.</param>
    /// <param name="baseline">The checks that passed before the update. Checks added since are ignored.</param>
    /// <param name="timeout">How long the services may take to start.</param>
    /// <param name="cancellationToken">Cancels the verification.</param>
    public async Task<GuestVerification> VerifyAsync(
        GuestUpdate update,
        IReadOnlyList<ServiceCheckRun> baseline,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        if (baseline.Count == 0)
        {
            return new(ServiceCheckStatus.Unknown, "The guest has no service check.");
        }

        return await RepeatAsync(token => RunRoundAsync(update, baseline, token), Describe, timeout, cancellationToken);
    }

    /// <summary>
    /// Returns Passing as soon as all checks have passed three times in a row. Returns Failing only after the timeout,
    /// and only if one check failed in each of the last three rounds. Returns Unknown if neither has happened after the
    /// timeout, or three minutes if that is longer.
    /// </summary>
    /// <param name="runRound">Returns the same checks in the same order each time.</param>
    /// <param name="describe">Describes the checks that do not pass.</param>
    /// <param name="timeout">How long the services may take to start.</param>
    /// <param name="cancellationToken">Cancels the verification.</param>
    public async Task<GuestVerification> RepeatAsync(
        Func<CancellationToken, Task<List<ServiceCheckRun>>> runRound,
        Func<IEnumerable<ServiceCheckRun>, string> describe,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var startedAt = time.GetTimestamp();
        List<List<ServiceCheckRun>> rounds = [];
        var extraRounds = 0;
        while (true)
        {
            var latest = await runRound(cancellationToken);
            rounds = [.. rounds.TakeLast(RequiredRounds - 1), latest];
            var isComplete = rounds.Count == RequiredRounds;
            if (isComplete && rounds.TrueForAll(AllPass))
            {
                return new(ServiceCheckStatus.Passing, "");
            }

            var elapsed = time.GetElapsedTime(startedAt);
            if (isComplete && elapsed >= timeout)
            {
                var failing = latest
                    .Where((_, i) => rounds.TrueForAll(round => round[i].Status is ServiceCheckStatus.Failing))
                    .ToList();
                if (failing.Count > 0)
                {
                    return new(ServiceCheckStatus.Failing, describe(failing)) { Failures = failing };
                }

                // A check that has just begun to pass or to fail gets its remaining rounds, unless it keeps changing.
                var mayBeSettling = AllPass(latest) || latest.Exists(r => r.Status is ServiceCheckStatus.Failing);
                if (elapsed >= MinUnknownTimeout && (!mayBeSettling || ++extraRounds > MaxExtraRounds))
                {
                    return new(ServiceCheckStatus.Unknown, describe(rounds.FindLast(round => !AllPass(round))!));
                }
            }

            await Task.Delay(Interval, time, cancellationToken);
        }
    }

    public static bool AllPass(IReadOnlyList<ServiceCheckRun> results) =>
        results.All(r => r.Status is ServiceCheckStatus.Passing);

    public static string Describe(IEnumerable<ServiceCheckRun> results) =>
        string.Join(
            ' ',
            results.Where(r => r.Status is not ServiceCheckStatus.Passing).Select(r => $"Check {r.Name}: {r.Message}")
        );

    /// <summary>Returns one result for each check of the baseline, in its order.</summary>
    private async Task<List<ServiceCheckRun>> RunRoundAsync(
        GuestUpdate update,
        IReadOnlyList<ServiceCheckRun> baseline,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var results = await checks.Value.RunAsync(update.Cluster, update.Vmid, cancellationToken);
            return
            [
                .. baseline.Select(check =>
                    results.FirstOrDefault(r => r.Id == check.Id) ?? ToUnknown(check, "It was deleted or disabled.")
                ),
            ];
        }
        catch (DbException)
        {
            return [.. baseline.Select(check => ToUnknown(check, "The database is unavailable."))];
        }
    }

    private static ServiceCheckRun ToUnknown(ServiceCheckRun check, string message) =>
        check with
        {
            Status = ServiceCheckStatus.Unknown,
            Message = message,
        };
}
