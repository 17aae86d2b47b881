namespace Jarvis.Safety;

/// <summary>A call that is being authorized or is running. It can be cancelled even before it is authorized.</summary>
internal sealed class ActiveRun(string id, string actor, bool writes) : IDisposable
{
    private readonly CancellationTokenSource _cancellation = new();

    public string Id => id;

    public string Actor { get; set; } = actor;

    public bool Writes => writes;

    public TaskCompletionSource<ToolOutcome> Completion { get; } =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    public RunProgress? Progress { get; set; }

    /// <summary>The verdict that allowed the run, or null until then.</summary>
    public Verdict? Verdict { get; set; }

    /// <summary>Whether the caller was told that the run is still in progress.</summary>
    public bool ReportedAsRunning { get; set; }

    public string? StopReason { get; private set; }

    public CancellationToken Token => _cancellation.Token;

    /// <summary>Whether the run was cancelled on request, as opposed to stopped by a server shutdown.</summary>
    public bool Cancelled { get; private set; }

    /// <summary>The actor whose request stopped the run, or null.</summary>
    public string? CancelledBy { get; private set; }

    public void Cancel(string actor)
    {
        if (StopReason is null)
        {
            CancelledBy = actor;
        }

        Stop(StopText.DescribeCancellation(actor));
    }

    /// <summary>Stops this run for the same reason as another one.</summary>
    public void StopLike(ActiveRun other)
    {
        CancelledBy ??= other.CancelledBy;
        Stop(other.StopReason!, other.Cancelled);
    }

    public void Stop(string reason, bool cancels = true)
    {
        StopReason ??= reason;
        Cancelled |= cancels;
        try
        {
            // Cancel asynchronously, so that callbacks on the token do not delay stopping the other runs.
            _ = _cancellation.CancelAsync();
        }
        catch (ObjectDisposedException)
        {
            // The run has just finished.
        }
    }

    public void Dispose() => _cancellation.Dispose();
}
