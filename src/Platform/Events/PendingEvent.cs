using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Jarvis.Platform.Core;

namespace Jarvis.Platform.Events;

/// <summary>An event that is queued for storage, with its fields truncated to their limits.</summary>
internal sealed class PendingEvent
{
    public const int MaxSummaryLength = 500;
    public const int MaxNameLength = 256;
    public const int MaxDataBytes = 16 * 1024;

    /// <summary>The number of characters that are kept of oversized data.</summary>
    public const int TruncatedDataLength = 1024;

    public PendingEvent(NewEvent newEvent, bool awaited)
    {
        if (newEvent.Type.Length is 0 or > 64 || newEvent.Type.AsSpan().ContainsAnyExcept(TypeCharacters))
        {
            throw new ArgumentException(
                $"'{newEvent.Type}' is not a valid event type. Use 1 to 64 characters from a-z, 0-9, dot and hyphen.",
                nameof(newEvent)
            );
        }

        DataText = SerializeData(newEvent.Data);
        Event = newEvent with
        {
            Summary = Sanitize(newEvent.Summary, MaxSummaryLength),
            Actor = SanitizeName(newEvent.Actor),
            Cluster = SanitizeName(newEvent.Cluster),
            Node = SanitizeName(newEvent.Node),
            Target = SanitizeName(newEvent.Target),
            Correlation = SanitizeName(newEvent.Correlation),
            Data = DataText is null ? null : JsonElement.Parse(DataText),
        };
        Salt = RandomNumberGenerator.GetBytes(EventChain.SaltBytes);
        if (awaited)
        {
            Stored = new TaskCompletionSource<long>(TaskCreationOptions.RunContinuationsAsynchronously);
        }
    }

    private static readonly System.Buffers.SearchValues<char> TypeCharacters = System.Buffers.SearchValues.Create(
        "abcdefghijklmnopqrstuvwxyz0123456789.-"
    );

    public NewEvent Event { get; }
    public string? DataText { get; }
    public byte[] Salt { get; }
    public TaskCompletionSource<long>? Stored { get; }

    private static string? SanitizeName(string? text) => text is null ? null : Sanitize(text, MaxNameLength);

    private static string Sanitize(string text, int maxLength)
    {
        text = ShortText.Fit(text, maxLength);
        if (text.Contains('\0', StringComparison.Ordinal))
        {
            text = text.Replace('\0', '\uFFFD');
        }

        // A lone surrogate would not survive a round trip through the database.
        return text.AsSpan().ContainsAnyInRange('\uD800', '\uDFFF')
            ? Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(text))
            : text;
    }

    private static string? SerializeData(JsonElement? data)
    {
        if (data is not { ValueKind: not JsonValueKind.Undefined and not JsonValueKind.Null } element)
        {
            return null;
        }

        var raw = element.GetRawText();
        var bytes = Encoding.UTF8.GetByteCount(raw);
        if (bytes <= MaxDataBytes)
        {
            return raw;
        }

        return JsonSerializer.Serialize(
            new TruncatedData(true, bytes, Sanitize(raw, TruncatedDataLength)),
            EventsJson.Default.TruncatedData
        );
    }
}

/// <summary>Replaces oversized event data with its size and its first characters.</summary>
internal sealed record TruncatedData(bool Truncated, int Bytes, string Beginning);
