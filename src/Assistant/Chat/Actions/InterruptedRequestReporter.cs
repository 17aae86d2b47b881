using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Says where the requests stopped that were in progress when the server last stopped.</summary>
/// <remarks>A request with a call that is still open continues when that call ends.</remarks>
internal sealed partial class InterruptedRequestReporter(
    ConversationStore conversationStore,
    ChatContinuationService continuations,
    ActiveRequests activeRequests,
    ChatRunRegistry runs,
    TimeProvider time,
    ILogger<InterruptedRequestReporter> log,
    WorkerSupervisor supervisor
) : Worker(supervisor, "recovery of chat actions")
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromHours(24);
    private readonly DateTimeOffset _startedAt = time.GetUtcNow();

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        try
        {
            await EndUnansweredRequestsAsync(stoppingToken);
        }
        catch (Exception e) when (!stoppingToken.IsCancellationRequested)
        {
            LogRecoveryFailed(e);
        }
    }

    /// <summary>Finds the requests whose actions had ended, but whose model had not answered again.</summary>
    private async Task EndUnansweredRequestsAsync(CancellationToken cancellationToken)
    {
        var since = _startedAt - MaxAge;
        var pending = await conversationStore.GetPendingCallsAsync(since, cancellationToken);
        foreach (var (session, userName) in await conversationStore.GetWithLateOutcomeAsync(since, cancellationToken))
        {
            if (IsInUse(session) || pending.Any(call => call.Id == session))
            {
                continue;
            }

            var lines = await conversationStore.GetLinesAsync(userName, session, all: false, cancellationToken) ?? [];
            var last = lines.LastOrDefault(line => line.Details?.Cut is not ChatTruncationReason.ServerStopped);
            if (
                last is { Role: "outcome", Tools: [{ Status: not ToolStatus.Refused } call] }
                && last.At <= _startedAt
                && RequestLog.FindAnswerToContinue(lines, call) is { } answer
            )
            {
                const string Reason = "The server restarted before the request was finished. Say “continue” to go on.";
                await continuations.EndAsync(session, userName, RequestLog.FindStart(lines, answer), Reason);
            }
        }
    }

    private bool IsInUse(string session) => runs.FindActive(session) is not null || activeRequests.IsActive(session);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot report the requests that the restart interrupted.")]
    private partial void LogRecoveryFailed(Exception exception);
}
