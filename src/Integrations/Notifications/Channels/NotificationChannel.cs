namespace Jarvis.Integrations.Notifications;

/// <summary>Whether and how a channel updates a message after sending it.</summary>
public enum MessageUpdateMode
{
    /// <summary>Messages cannot be changed, so they are delayed briefly to include the outcome.</summary>
    Immutable,

    /// <summary>The next message of the same thread replaces the previous one on the device.</summary>
    Replaced,

    /// <summary>Every change is sent immediately, as an edit of the message.</summary>
    Live,

    /// <summary>Messages cannot be changed, and a program reads them. They wait only seconds, and are never combined.</summary>
    Stream,
}

/// <summary>
/// A type of notification channel. Subclasses are registered automatically, and the dashboard builds their forms from
/// the fields.
/// </summary>
internal abstract class NotificationChannel
{
    /// <summary>The stored identifier of this channel type.</summary>
    public abstract string Kind { get; }

    /// <summary>The display name.</summary>
    public abstract string Title { get; }
    public abstract MessageUpdateMode UpdateMode { get; }
    public abstract IReadOnlyList<ChannelField> Fields { get; }

    /// <summary>How long sending may take before it counts as failed.</summary>
    public virtual TimeSpan SendTimeout => TimeSpan.FromSeconds(30);

    /// <summary>
    /// Validates values that already satisfy the field definitions. Returns an error message, or null if they are
    /// valid.
    /// </summary>
    public virtual string? Validate(ChannelValues values) => null;

    /// <summary>Sends a message and returns the service's response.</summary>
    /// <exception cref="ChannelException">The service did not accept the message.</exception>
    public abstract Task<DeliveryReceipt> SendAsync(
        OutboundMessage message,
        ChannelValues values,
        CancellationToken cancellationToken
    );
}

/// <summary>A field of a channel's settings form. The value of a secret field is never shown again.</summary>
public sealed record ChannelField(string Id, string Label)
{
    public bool Secret { get; init; }
    public bool Optional { get; init; }

    /// <summary>
    /// Whether the field determines where secrets are sent. Changing it requires entering the secrets again.
    /// </summary>
    public bool Place { get; init; }
    public string? Hint { get; init; }
    public string? Example { get; init; }

    /// <summary>The allowed values, of which the first is the default. Null for free text.</summary>
    public IReadOnlyList<string>? Choices { get; init; }
}

/// <summary>The values of a channel's fields, by field ID.</summary>
internal sealed class ChannelValues(IReadOnlyDictionary<string, string> values)
{
    public string this[string id] => values.GetValueOrDefault(id, "");
}

/// <summary>Confirms that the service accepted a message.</summary>
/// <param name="Response">The service's response.</param>
/// <param name="MessageId">The service's ID for the message, used for later edits and replies.</param>
internal sealed record DeliveryReceipt(string Response, string? MessageId = null);

/// <summary>
/// The service did not accept a message. The exception message includes the service's response, if any.
/// </summary>
internal sealed class ChannelException(string reason, TimeSpan? retryAfter = null) : Exception(reason)
{
    public TimeSpan? RetryAfter => retryAfter;
}
