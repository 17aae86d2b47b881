namespace Jarvis.Server.Messaging;

/// <summary>
/// A call to a chat service failed. The message is safe to show and log. There is no inner exception, because one could
/// contain the bot's token.
/// </summary>
internal sealed class MessengerException(string reason) : Exception(reason)
{
    /// <summary>How long to wait before the next call, if the error determines that.</summary>
    public TimeSpan? RetryAfter { get; init; }

    /// <summary>The same call would fail again, for example because the user has blocked the bot.</summary>
    public bool IsPermanent { get; init; }
}
