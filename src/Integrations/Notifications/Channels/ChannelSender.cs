using System.Collections.Concurrent;
using System.Data.Common;
using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Integrations.Notifications;

/// <summary>Sends a message through a channel with its stored secrets, and records the result on the channel.</summary>
internal sealed partial class ChannelSender(
    IEnumerable<NotificationChannel> kinds,
    ChannelStore store,
    EventLog events,
    OutboundTransport transport,
    ILogger<ChannelSender> log
)
{
    private readonly ConcurrentDictionary<long, bool> _lastSucceeded = new();

    public IReadOnlyList<NotificationChannel> Kinds { get; } = [.. kinds.OrderBy(k => k.Title, StringComparer.Ordinal)];

    public NotificationChannel GetImplementation(StoredChannel channel) => Kinds.First(k => k.Kind == channel.Kind);

    /// <exception cref="ChannelException">
    /// The message was not accepted. The exception message is safe to show.
    /// </exception>
    public Task<DeliveryReceipt> SendAsync(
        StoredChannel target,
        OutboundMessage message,
        CancellationToken cancellationToken
    ) => SendAsync(target, message, RecordAttemptAsync, cancellationToken);

    /// <summary>Sends a message without any write to disk.</summary>
    /// <exception cref="ChannelException">The message was not accepted.</exception>
    public Task<DeliveryReceipt> SendUnrecordedAsync(
        StoredChannel target,
        OutboundMessage message,
        CancellationToken cancellationToken
    ) => SendAsync(target, message, static (_, _, _) => Task.CompletedTask, cancellationToken);

    private async Task<DeliveryReceipt> SendAsync(
        StoredChannel target,
        OutboundMessage message,
        Func<StoredChannel, bool, string, Task> recordAttempt,
        CancellationToken cancellationToken
    )
    {
        var channel = GetImplementation(target);
        try
        {
            using var timeout = transport.StartTimeout(channel.SendTimeout, cancellationToken);
            var receipt = await channel.SendAsync(message, target.GetValues(), timeout.Token);
            await recordAttempt(target, true, receipt.Response);
            return receipt;
        }
        catch (ChannelException e)
        {
            await recordAttempt(target, false, e.Message);
            throw;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            var timeoutError = new ChannelException(
                $"{target.Name} did not respond within {Durations.FormatSeconds(channel.SendTimeout)}."
            );
            await recordAttempt(target, false, timeoutError.Message);
            throw timeoutError;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or JsonException)
        {
            LogSecretsUnreadable(target.Name, e.Message);
            throw new ChannelException("Cannot read the channel's secrets. Enter them again, or see the server log.");
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            // Treat any other library error as a failed delivery.
            await recordAttempt(target, false, e.Message);
            throw new ChannelException($"{target.Name} failed: {PlainText.Shown(e.Message, 200)}");
        }
    }

    // A delivery counts as successful even if its result cannot be saved here.
    private async Task RecordAttemptAsync(StoredChannel channel, bool accepted, string response)
    {
        try
        {
            await store.RecordAttemptAsync(channel.Id, accepted, response, CancellationToken.None);
        }
        catch (DbException e)
        {
            LogResultNotSaved(channel.Name, e.Message);
        }

        // Post one event when the channel starts failing, and one when it recovers.
        var wasAccepted = _lastSucceeded.GetOrAdd(channel.Id, channel.LastAttempt?.Accepted ?? true);
        _lastSucceeded[channel.Id] = accepted;
        if (accepted == wasAccepted)
        {
            return;
        }

        events.TryPost(
            new()
            {
                Type = accepted ? "notification.works" : "notification.failed",
                Severity = accepted ? Severity.Info : Severity.Warning,
                Source = Source.System,
                Summary = accepted
                    ? $"Notifications via {channel.Name} are working again."
                    : $"Notifications via {channel.Name} are failing: {PlainText.Shown(response, 300)}",
            }
        );
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Cannot read the secrets of channel {Channel}: {Reason}")]
    private partial void LogSecretsUnreadable(string channel, string reason);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Cannot save the delivery result for channel {Channel}: {Reason}"
    )]
    private partial void LogResultNotSaved(string channel, string reason);
}
