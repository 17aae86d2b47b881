using System.Globalization;

namespace Jarvis.Safety;

/// <param name="Subject">What was read. A later read-back of the same subject replaces this one.</param>
/// <param name="Target">The target that the run was working on.</param>
internal readonly record struct ReadBackScope(string? Subject, string? Target);

/// <summary>Runs the read-backs of one run, and combines them with the tool's declaration into the run's outcome.</summary>
internal sealed class RunVerifier(Tool tool, OutputPolicy output, TimeProvider time)
{
    [Limit("Attempts to read a change back")]
    private const int MaxAttempts = 3;
    private const int MaxListedDetails = 4;
    private const int MaxDetailLength = 400;

    [Limit("Time between two attempts to read a change back")]
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(2);

    [Limit("Time to read a change back")]
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

    private readonly Lock _lock = new();
    private readonly List<(ReadBackScope Scope, Verification Result)> _reads = [];

    /// <summary>Ends the read-backs when the run is stopped.</summary>
    public CancellationToken RunToken { private get; set; }

    /// <summary>Whether the tool declares that it can find nothing to do, and has read nothing back.</summary>
    public bool FoundNothingToChange => tool.MayChangeNothing && ListReads().Count == 0;

    public bool HasFailedRead => ListReads().Exists(read => read.Result.State is VerificationState.NotConfirmed);

    public Verification Report(ReadBackScope scope, Verification result)
    {
        var detail = PlainText.Joined(output.Clean(result.Detail), MaxDetailLength).TrimEnd('.');
        var sanitized = result with { Detail = detail };
        lock (_lock)
        {
            _reads.RemoveAll(read => scope.Subject is not null && read.Scope.Subject == scope.Subject);
            _reads.Add((scope, sanitized));
        }

        return sanitized;
    }

    public List<Verification> ListUnverified() =>
        [.. ListReads().Select(read => read.Result).Where(result => result.State is not VerificationState.Verified)];

    public void RemoveVerified()
    {
        lock (_lock)
        {
            _reads.RemoveAll(read => read.Result.State is VerificationState.Verified);
        }
    }

    /// <summary>Never throws: the change has been made, whether or not it can be read.</summary>
    public async Task<Verification> VerifyAsync(ReadBackScope scope, Func<CancellationToken, Task<Verification>> read)
    {
        using var timeout = new CancellationTokenSource(Timeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, RunToken);
        Verification? result = null;
        try
        {
            // A status can lag behind its task, and a read can fail once.
            for (var attempt = 1; ; attempt++)
            {
                var (current, failed) = await TryReadAsync(read, linked.Token);
                result = failed && result is { IsContradiction: true } ? result : current;
                if (attempt == MaxAttempts || !(failed || current.IsContradiction))
                {
                    return Report(scope, result);
                }

                await Task.Delay(RetryDelay, time, linked.Token);
            }
        }
        catch (Exception) when (linked.IsCancellationRequested)
        {
            var reason = timeout.IsCancellationRequested
                ? string.Create(CultureInfo.InvariantCulture, $"the read-back timed out after {Timeout.TotalSeconds} s")
                : "the action was stopped before its change was read back";
            return Report(scope, result ?? Verification.NotConfirmed(reason));
        }
    }

    /// <summary>Adds the verification to an outcome. A contradicted change is a failure, whatever the tool returned.</summary>
    public ToolOutcome Apply(ToolOutcome outcome)
    {
        if (tool.Tier is Tier.Green)
        {
            return outcome;
        }

        if (Combine(result => result.IsContradiction) is { } contradiction)
        {
            return outcome is ToolOutcome.Completed(_, var upid, var snapshot)
                ? new ToolOutcome.Failed(contradiction.Describe(), upid, snapshot)
                {
                    AuditId = outcome.AuditId,
                    Verdict = outcome.Verdict,
                    Verification = contradiction,
                }
                : outcome with
                {
                    Verification = contradiction,
                };
        }

        if (outcome is not ToolOutcome.Completed completed)
        {
            return outcome;
        }

        // The error of a failed read is untrusted text.
        return Combine(result => result.State is VerificationState.NotConfirmed) is { } unconfirmed
            ? completed with
            {
                Output = completed.Output with { IsTrusted = false },
                Verification = unconfirmed,
            }
            : completed with
            {
                Verification = ApplyDeclaration(),
            };
    }

    /// <summary>A target is not done if its read-back contradicted the change or failed, whatever the tool recorded.</summary>
    public TargetResult Apply(TargetResult target)
    {
        var failedRead = ListReads()
            .Where(read => read.Scope.Target == target.Target)
            .Select(read => read.Result)
            .Where(result => result.State is VerificationState.NotConfirmed)
            .MaxBy(result => result.IsContradiction);
        if (target.Outcome is not TargetOutcome.Done || failedRead is null)
        {
            return target;
        }

        return new(
            target.Target,
            failedRead.IsContradiction ? TargetOutcome.Failed : TargetOutcome.Unknown,
            failedRead.Detail
        );
    }

    private List<(ReadBackScope Scope, Verification Result)> ListReads()
    {
        lock (_lock)
        {
            return [.. _reads];
        }
    }

    private static async Task<(Verification Result, bool Failed)> TryReadAsync(
        Func<CancellationToken, Task<Verification>> read,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return (await read(cancellationToken).WaitAsync(cancellationToken), false);
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            return (Verification.NotConfirmed($"the change could not be read back: {e.Message}"), true);
        }
    }

    private Verification? ApplyDeclaration() =>
        tool.ReadBack switch
        {
            null => Verification.Unverifiable("the tool declares no read-back"),
            { Kind: ReadBackKind.NoReadBack } declaration => Verification.Unverifiable(declaration.Description),
            { Kind: ReadBackKind.ChangesNothing } => null,
            _ => Combine(result => result.State is VerificationState.Unverifiable)
                ?? Combine(result => result.State is VerificationState.Verified)
                ?? (tool.MayChangeNothing ? null : Verification.NotConfirmed("the change was not read back")),
        };

    private Verification? Combine(Func<Verification, bool> filter)
    {
        var matching = ListReads().Select(read => read.Result).Where(filter).Distinct().ToList();
        if (matching.Count == 0)
        {
            return null;
        }

        var listed = string.Join("; ", matching.Take(MaxListedDetails).Select(result => result.Detail));
        var more = matching.Count > MaxListedDetails ? $"; and {matching.Count - MaxListedDetails} more" : "";
        return matching[0] with { Detail = listed + more };
    }
}
