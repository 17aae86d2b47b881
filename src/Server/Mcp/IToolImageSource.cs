using System.Text.Json;

namespace Jarvis.Server.Mcp;

/// <summary>Provides the images that tool results refer to.</summary>
internal interface IToolImageSource
{
    /// <summary>
    /// Returns the JPEG image that a tool result refers to, or the reason why API clients may not have it. Both are
    /// null if the result refers to no image.
    /// </summary>
    Task<(byte[]? Jpeg, string? Withheld)> FindAsync(JsonElement result, CancellationToken cancellationToken);
}
