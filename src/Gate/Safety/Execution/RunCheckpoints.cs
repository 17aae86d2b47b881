using System.Collections.Concurrent;
using System.Text;
using System.Text.Json;

namespace Jarvis.Safety;

/// <summary>What the gate needs to continue a run after a restart that the run itself has caused.</summary>
internal sealed record RunCheckpoint
{
    /// <summary>The tool's own progress.</summary>
    public required string State { get; init; }
    public DateTimeOffset At { get; init; }
    public required Caller Caller { get; init; }
    public required string Conversation { get; init; }
    public required IReadOnlyList<Touched> Targets { get; init; }
    public required IReadOnlyList<string> Binds { get; init; }
    public required IReadOnlyList<TargetResult> Results { get; init; }

    /// <summary>The read-backs that did not verify their change, which the restart must not hide.</summary>
    public required IReadOnlyList<Verification> Doubts { get; init; }
}

/// <summary>
/// Carries a run across the reboot of the server's own machine. The checkpoint is stored as the text of the running
/// run, so the run's outcome replaces it.
/// </summary>
internal sealed class RunCheckpoints
{
    private readonly KernelContext _context;

    /// <summary>The runs that an earlier process left at a checkpoint. The value is false while one is being continued.</summary>
    private readonly ConcurrentDictionary<string, bool> _waiting = new(StringComparer.Ordinal);

    public RunCheckpoints(KernelContext context)
    {
        _context = context;
        try
        {
            var running = context.Store.Write(transaction => transaction.Runs.ListByState(RunState.Running));
            foreach (var run in running.Where(run => run.Text is not null))
            {
                _waiting[run.AuditId] = true;
            }
        }
        catch (StoreUnavailableException)
        {
            // The store has reported the failure. Its runs count as interrupted once it recovers.
        }
    }

    public bool WillContinue(string id) => _waiting.ContainsKey(id);

    /// <inheritdoc cref="ToolRun.SurviveRestartAsync"/>
    public async Task<T> HoldAsync<T>(string id, RunCheckpoint checkpoint, Func<Task<T>> work)
    {
        Save(
            id,
            JsonSerializer.Serialize(checkpoint with { At = _context.Clock.Now }, SafetyJson.Default.RunCheckpoint)
        );
        try
        {
            return await work();
        }
        finally
        {
            // The tool must neither clean up nor report while the server stops.
            await _context.JobSteps.WaitWhileSuspendedAsync();
            try
            {
                Save(id, null);
            }
            catch (StoreUnavailableException)
            {
                // The run's outcome replaces the checkpoint.
            }
        }
    }

    /// <summary>Continues the runs of an earlier process. One that must not continue is left to count as interrupted.</summary>
    /// <exception cref="StoreUnavailableException">The store cannot be written.</exception>
    public void Continue()
    {
        foreach (var id in _waiting.Keys.Where(id => _waiting.TryUpdate(id, false, true)))
        {
            try
            {
                var run = _context.Store.Write(transaction => transaction.Runs.Find(id))!;
                Save(id, null);
                Continue(run, JsonSerializer.Deserialize(run.Text!, SafetyJson.Default.RunCheckpoint)!);
            }
            catch (Exception e) when (e is JsonException or InvalidArgumentsException)
            {
                // The run has also installed a version of Jarvis that cannot read it.
            }
            finally
            {
                _waiting.TryRemove(id, out _);
            }
        }
    }

    private void Continue(StoredRun run, RunCheckpoint checkpoint)
    {
        var isRecent = _context.Clock.Now - checkpoint.At <= JobLimits.MaxDowntime;
        if (!isRecent || _context.KillSwitch.Read().Active || _context.Catalogue.Find(run.Tool) is not { } tool)
        {
            return;
        }

        var call = new PreparedToolCall
        {
            Tool = tool,
            Values = ArgumentBinder.Bind(tool.Parameters, Encoding.UTF8.GetBytes(run.Arguments)),
            CanonicalArguments = run.Arguments,
            Digest = run.Digest,
            Tier = run.Tier,
            EscalationReason = null,
            Targets = checkpoint.Targets,
            Consequences = [],
            Plan = new() { Summary = "Continue after the restart.", Binds = checkpoint.Binds },
            IsResumed = true,
            Checkpoint = checkpoint,
        };
        using var scope = AmbientScope.Enter(checkpoint.Caller.Access);
        _ = _context.Executor.RunAsync(
            call,
            checkpoint.Caller,
            new(run.Channel, checkpoint.Conversation) { AnswerAtOnce = true },
            run.Verdict,
            _context.Executor.Register(run.AuditId, checkpoint.Caller, writes: true),
            recorded: true,
            CancellationToken.None
        );
    }

    private void Save(string id, string? checkpoint) =>
        _context.Store.Write(transaction => transaction.Runs.SetCheckpoint(id, checkpoint));
}
