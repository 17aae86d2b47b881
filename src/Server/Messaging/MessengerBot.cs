using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Polly;

namespace Jarvis.Server.Messaging;

/// <summary>The configured bot. Splits long texts, and waits briefly when the service limits its requests.</summary>
internal sealed class MessengerBot(IMessenger messenger, ChannelValues channel, TimeProvider time)
{
    private const int MaxRetries = 2;
    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromSeconds(15);

    private readonly ResiliencePipeline _retry = new ResiliencePipelineBuilder { TimeProvider = time }
        .AddRetry(
            new()
            {
                ShouldHandle = new PredicateBuilder().Handle<MessengerException>(e => e.RetryAfter <= MaxRetryDelay),
                MaxRetryAttempts = MaxRetries,
                DelayGenerator = retry => new((retry.Outcome.Exception as MessengerException)?.RetryAfter),
            }
        )
        .Build();

    public IMessenger Messenger => messenger;

    public required bool AllowsRedApprovals { get; init; }

    /// <summary>The dashboard's address, or null if it is not configured.</summary>
    public required Uri? Address { get; init; }

    public required TimeZoneInfo TimeZone { get; init; }

    /// <summary>Whether a notification channel sends through this bot.</summary>
    public bool IsUsedBy(string kind, ChannelValues other) =>
        kind == messenger.Service && messenger.GetBotKey(other) == messenger.GetBotKey(channel);

    /// <summary>Returns the URL of a dashboard page, or an empty string if the address is not configured.</summary>
    public string CreateLink(string path) => Address is null ? "" : new Uri(Address, path).AbsoluteUri;

    public Task<UpdateBatch> ReceiveAsync(string? cursor, CancellationToken cancellationToken) =>
        messenger.ReceiveAsync(channel, cursor, cancellationToken);

    public Task SendAsync(string chatId, string text, CancellationToken cancellationToken) =>
        SendAsync(chatId, text, [], cancellationToken);

    /// <summary>Sends all of the text. Returns the ID of its last message, which has the buttons.</summary>
    public async Task<string> SendAsync(
        string chatId,
        string text,
        IReadOnlyList<MessageButton> buttons,
        CancellationToken cancellationToken
    )
    {
        var parts = MessengerText.Split(Timestamps.Localize(text, TimeZone), messenger.MaxTextLength);
        var messageId = "";
        foreach (var (index, part) in parts.Index())
        {
            var partButtons = index == parts.Count - 1 ? buttons : [];
            await RetryAsync(
                async () =>
                    messageId = await messenger.SendTextAsync(channel, chatId, part, partButtons, cancellationToken),
                cancellationToken
            );
        }

        return messageId;
    }

    public Task SendImageAsync(string chatId, byte[] png, string caption, CancellationToken cancellationToken) =>
        RetryAsync(() => messenger.SendImageAsync(channel, chatId, png, caption, cancellationToken), cancellationToken);

    public async Task SetButtonsAsync(
        string chatId,
        string messageId,
        IReadOnlyList<MessageButton> buttons,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await RetryAsync(
                () => messenger.SetButtonsAsync(channel, chatId, messageId, buttons, cancellationToken),
                cancellationToken
            );
        }
        catch (MessengerException e) when (e.IsPermanent)
        {
            // The message already has these buttons, or the user has deleted it.
        }
    }

    public Task ConfirmPressAsync(string pressId, CancellationToken cancellationToken) =>
        IgnoreFailureAsync(messenger.ConfirmPressAsync(channel, pressId, cancellationToken));

    public Task ShowTypingAsync(string chatId, CancellationToken cancellationToken) =>
        IgnoreFailureAsync(messenger.ShowTypingAsync(channel, chatId, cancellationToken));

    private static async Task IgnoreFailureAsync(Task call)
    {
        try
        {
            await call;
        }
        catch (MessengerException)
        {
            // The call only changes a progress indicator, and fails whenever it is late.
        }
    }

    private async Task RetryAsync(Func<Task> call, CancellationToken cancellationToken) =>
        await _retry.ExecuteAsync(_ => new ValueTask(call()), cancellationToken);
}
