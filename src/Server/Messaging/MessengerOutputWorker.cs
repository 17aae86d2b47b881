using Jarvis.Assistant.Chat;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Messaging;

/// <summary>
/// Sends answers and results, and keeps buttons current. It works from stored state, so it continues after a restart or
/// an outage of the chat service.
/// </summary>
internal sealed partial class MessengerOutputWorker(
    MessengerConnection connection,
    ConversationRelay relay,
    PromptRefresher prompts,
    ChatRunRegistry runs,
    OutputSignal signal,
    TimeProvider time,
    ILogger<MessengerOutputWorker> log,
    WorkerSupervisor supervisor
) : Worker(supervisor, "chat service replies")
{
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(15);

    /// <summary>While the chat is off, changes to conversations do not wake the worker.</summary>
    private volatile bool _isOn = true;
    private string? _loggedError;

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        runs.Changed += OnConversationChanged;
        try
        {
            while (true)
            {
                var timeout = RetryDelay;
                await RunStepAsync(async token => timeout = await SendAsync(token), stoppingToken);
                await signal.WaitAsync(timeout, stoppingToken);
            }
        }
        finally
        {
            runs.Changed -= OnConversationChanged;
        }
    }

    /// <summary>Returns the time until the next run.</summary>
    private async Task<TimeSpan> SendAsync(CancellationToken cancellationToken)
    {
        var lookup = await connection.FindBotAsync(cancellationToken);
        _isOn = lookup.Value is not null || lookup.Error is not null;
        if (lookup.Value is not { } bot)
        {
            return _isOn ? RetryDelay : Timeout.InfiniteTimeSpan;
        }

        try
        {
            await relay.SendNewLinesAsync(bot, cancellationToken);
            var hasPrompts = await prompts.RefreshAsync(bot, cancellationToken);
            _loggedError = null;
            return hasPrompts ? RefreshInterval : Timeout.InfiniteTimeSpan;
        }
        catch (MessengerException e)
        {
            if (_loggedError != e.Message)
            {
                _loggedError = e.Message;
                LogDelayed(e.Message);
            }

            // A signal must not shorten this wait.
            await Task.Delay(e.RetryAfter ?? RetryDelay, time, cancellationToken);
            return TimeSpan.Zero;
        }
    }

    private void OnConversationChanged(string userName, ChatChange change)
    {
        if (_isOn && change.Kind is ChatChangeKind.Added or ChatChangeKind.Ended)
        {
            signal.Set();
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Replies in the chat service are delayed: {Reason}")]
    private partial void LogDelayed(string reason);
}
