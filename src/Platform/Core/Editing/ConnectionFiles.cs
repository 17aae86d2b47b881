using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Jarvis.Safety;

namespace Jarvis.Platform.Core;

/// <summary>
/// Stores a connection that exists at most once, such as the search engine, in one encrypted file with its API key. The
/// address and the key are therefore always replaced together.
/// </summary>
internal sealed class ConnectionFiles(SecretProtector protector) : SecretFiles(protector, "connections", "secret")
{
    public const string SpeechToText = "speech-to-text";
    public const string TextToSpeech = "text-to-speech";
    public const string WebSearch = "web-search";

    /// <summary>Returns the connection, which is null if none is set up, or the reason why it cannot be read.</summary>
    public Result<T?, string> Load<T>(string name, JsonTypeInfo<T> type)
        where T : class
    {
        try
        {
            return new(value: Exists(name) ? JsonSerializer.Deserialize(Read(name), type) : null);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or JsonException)
        {
            return $"Cannot read the saved connection in connections/{name}.secret. Set it up again.";
        }
    }

    /// <summary>Replaces the connection. Null deletes it.</summary>
    /// <exception cref="IOException">The file cannot be written, and is unchanged.</exception>
    /// <exception cref="UnauthorizedAccessException">The file cannot be written, and is unchanged.</exception>
    public async Task SaveAsync<T>(string name, T? connection, JsonTypeInfo<T> type)
        where T : class
    {
        using var change = await SecretChange.BeginAsync(this);
        change.Set(name, connection is null ? null : JsonSerializer.Serialize(connection, type));
        change.Commit();
    }
}
