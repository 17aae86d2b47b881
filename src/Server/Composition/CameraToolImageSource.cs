using System.Text.Json;
using Jarvis.Server.Cameras;
using Jarvis.Server.Mcp;

namespace Jarvis.Server.Composition;

/// <summary>Gives MCP clients the camera images that tool results refer to.</summary>
internal sealed class CameraToolImageSource(CameraImageStore images) : IToolImageSource
{
    public Task<(byte[]? Jpeg, string? Withheld)> FindAsync(JsonElement result, CancellationToken cancellationToken) =>
        images.GetForToolResultAsync(result, cancellationToken);
}
