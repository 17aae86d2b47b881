namespace Jarvis.Integrations.LanguageModels;

/// <summary>Why a provider request failed. The member names appear in error codes and metrics.</summary>
internal enum ProviderErrorKind
{
    /// <summary>The API key is missing or was rejected.</summary>
    Key,

    /// <summary>The request would exceed a spending cap, or its cost cannot be recorded.</summary>
    Budget,

    /// <summary>The provider is overloaded or has rate-limited the request.</summary>
    Busy,

    /// <summary>The provider is unreachable or had an internal error.</summary>
    Down,

    /// <summary>The request timed out.</summary>
    TimedOut,

    /// <summary>The response was interrupted or malformed.</summary>
    Cut,

    /// <summary>The provider rejected the request.</summary>
    Refused,

    /// <summary>The provider does not offer the model.</summary>
    Model,

    /// <summary>The answer had neither text nor tool calls.</summary>
    Empty,
}

/// <summary>
/// A failed provider request. The message is shown to users and names the provider, its error and what to check. It
/// contains no API key. There is no inner exception, because that could contain a key or conversation text.
/// </summary>
internal sealed class ProviderException(
    string provider,
    ProviderErrorKind kind,
    string message,
    int? status = null,
    TimeSpan? retryAfter = null
) : Exception(message)
{
    public string Provider => provider;

    public ProviderErrorKind Kind => kind;

    /// <summary>The HTTP status, if the provider responded.</summary>
    public int? Status => status;

    /// <summary>The delay that the provider requested before a retry.</summary>
    public TimeSpan? RetryAfter => retryAfter;

    /// <summary>Whether the same request may succeed later.</summary>
    public bool IsTransient =>
        kind is ProviderErrorKind.Busy or ProviderErrorKind.Down or ProviderErrorKind.TimedOut or ProviderErrorKind.Cut;
}
