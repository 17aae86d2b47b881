using System.Collections.Concurrent;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>The kind of change to a conversation.</summary>
public enum ChatChangeKind
{
    Started,
    Ended,
    Added,
    Renamed,
    Deleted,
}

/// <summary>A change to a conversation, sent to all clients of its owner.</summary>
public sealed record ChatChange(ChatChangeKind Kind, string SessionId, string? RunId);

/// <summary>Tracks running and recently finished answers. A conversation has at most one running answer.</summary>
internal sealed partial class ChatRunRegistry(TimeProvider time, ILogger<ChatRunRegistry> log)
    : IHostedService,
        IAccountData
{
    /// <summary>The finish reason of an answer that the user stopped.</summary>
    public const string Stopped = "stopped";

    /// <summary>The finish reason of an answer that was interrupted by a server shutdown.</summary>
    public const string ServerStopped = "server_stopped";

    [Limit("Chat answers in progress")]
    private const int MaxRunning = 200;

    [Limit("Chat answers in progress per user")]
    private const int MaxRunningPerUser = 100;
    private const int MaxRetained = 1_000;
    private static readonly TimeSpan Retention = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan CleanupInterval = TimeSpan.FromSeconds(5);
    private readonly ConcurrentDictionary<string, ChatRun> _all = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, ChatRun> _running = new(StringComparer.Ordinal);
    private long _lastCleanupAt = long.MinValue / 2;
    private volatile bool _stopping;

    /// <summary>The event that is published and stored when an answer fails with an unexpected error.</summary>
    public static TurnEvent.Failed InternalErrorEvent { get; } =
        new(
            "INTERNAL",
            "The answer failed with an internal error. See the server log for the cause and the audit log "
                + "for any actions that ran."
        );

    /// <summary>The final event of a cancelled answer.</summary>
    public TurnEvent.Finished CancelledEvent => new(_stopping ? ServerStopped : Stopped);

    /// <summary>Raised when one of a user's conversations changes. Handlers must not block.</summary>
    public event Action<string, ChatChange>? Changed;

    public ChatRun? Find(string id, string userName) =>
        _all.GetValueOrDefault(id) is { IsOwnerDeleted: false } run && run.UserName == userName ? run : null;

    /// <summary>Returns the running answer of a conversation, if any.</summary>
    public ChatRun? FindActive(string session) => _running.GetValueOrDefault(session);

    /// <summary>Waits for the current answer to end, because only one writer may add to a conversation at a time.</summary>
    public async Task WaitUntilIdleAsync(string session)
    {
        while (FindActive(session) is { } busy)
        {
            await busy.Completion.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    public void NotifyChanged(string userName, ChatChange change) => Changed?.Invoke(userName, change);

    /// <summary>Starts an answer.</summary>
    /// <exception cref="ChatBusyException">
    /// The conversation already has a running answer, or a concurrency limit is reached.
    /// </exception>
    public ChatRun Start(string session, string userName, Func<ChatRun, IAsyncEnumerable<TurnEvent>> answer)
    {
        if (_stopping)
        {
            throw new ChatBusyException("The server is stopping.");
        }

        if (_running.Count >= MaxRunning)
        {
            throw new ChatBusyException(
                $"The server is already working on {MaxRunning} answers. Try again when one has finished."
            );
        }

        if (_running.Values.Count(r => r.UserName == userName) >= MaxRunningPerUser)
        {
            throw new ChatBusyException(
                $"You already have {MaxRunningPerUser} answers in progress. Try again when one has finished."
            );
        }

        var run = new ChatRun(
            Guid.CreateVersion7(time.GetUtcNow()).ToString("N"),
            session,
            userName,
            TimeProvider.System
        );
        if (!_running.TryAdd(session, run))
        {
            throw new ChatBusyException(
                "An answer is already in progress in this conversation. Try again when it has finished."
            );
        }

        RemoveExpired();
        _all[run.Id] = run;
        NotifyChanged(userName, new(ChatChangeKind.Started, session, run.Id));
        run.Completion = Task.Run(() => ExecuteRunAsync(run, answer));
        return run;
    }

    /// <summary>Stops the account's answers and makes them unreadable.</summary>
    public Task OnDeletedAsync(string userName)
    {
        foreach (var run in _all.Values.Where(r => r.UserName == userName))
        {
            run.IsOwnerDeleted = true;
            if (!run.HasEnded)
            {
                run.Cancel();
            }
        }

        return Task.CompletedTask;
    }

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Cancels the running answers and waits until their partial text is stored.</summary>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        _stopping = true;
        var running = _running.Values.ToList();
        foreach (var run in running)
        {
            run.Cancel();
        }

        await Task.WhenAll(running.Select(r => r.Completion))
            .WaitAsync(cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task ExecuteRunAsync(ChatRun run, Func<ChatRun, IAsyncEnumerable<TurnEvent>> answer)
    {
        try
        {
            await foreach (var turnEvent in answer(run).WithCancellation(run.CancellationToken))
            {
                run.Publish(turnEvent);
            }
        }
        catch (OperationCanceledException) when (run.CancellationToken.IsCancellationRequested)
        {
            run.Publish(CancelledEvent);
        }
        catch (Exception e)
        {
            LogFailed(run.Id, e);
            run.Publish(InternalErrorEvent);
        }
        finally
        {
            _running.TryRemove(run.Session, out _);
            run.End();
            NotifyChanged(run.UserName, new(ChatChangeKind.Ended, run.Session, run.Id));
        }
    }

    private void RemoveExpired()
    {
        var lastCleanupAt = Interlocked.Read(ref _lastCleanupAt);
        if (
            Environment.TickCount64 - lastCleanupAt < CleanupInterval.TotalMilliseconds
            || Interlocked.CompareExchange(ref _lastCleanupAt, Environment.TickCount64, lastCleanupAt) != lastCleanupAt
        )
        {
            return;
        }

        var ended = _all.Values.Where(r => r.HasEnded).OrderByDescending(r => r.EndedAt).ToList();
        foreach (
            var expired in ended.Where(
                (r, i) => i >= MaxRetained || Environment.TickCount64 - r.EndedAt > Retention.TotalMilliseconds
            )
        )
        {
            if (_all.TryRemove(expired.Id, out _))
            {
                expired.Dispose();
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Answer {Run} failed.")]
    private partial void LogFailed(string run, Exception e);
}

/// <summary>Thrown when an answer cannot be started right now.</summary>
internal sealed class ChatBusyException(string message) : Exception(message);
