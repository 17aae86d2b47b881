using System.Text.Json;

namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    private const string SchemaPath = "/pve-docs/api-viewer/apidoc.js";

    /// <summary>The file has about 4 MB.</summary>
    private const int MaxSchemaBytes = 16 * 1024 * 1024;

    /// <summary>Downloads the tree of API paths that the node's API viewer shows. No credential is sent.</summary>
    public Task<JsonElement> GetApiSchemaAsync(CancellationToken cancellationToken) =>
        ReadUncachedAsync<JsonElement>(ApiPath.Create(SchemaPath), cancellationToken);

    private static async Task<Envelope<JsonElement>> ParseSchemaAsync(Stream body, CancellationToken cancellationToken)
    {
        using var script = new MemoryStream();
        await body.CopyToAsync(script, cancellationToken);
        return new() { Data = ParseSchema(script.GetBuffer().AsSpan(0, (int)script.Length)) };
    }

    /// <summary>Reads the array that the script assigns first, and ignores the viewer's code after it.</summary>
    private static JsonElement ParseSchema(ReadOnlySpan<byte> script)
    {
        var assignment = "apiSchema = "u8;
        var start = script.IndexOf(assignment);
        if (start < 0)
        {
            throw new JsonException("The file does not define apiSchema.");
        }

        var reader = new Utf8JsonReader(script[(start + assignment.Length)..]);
        return JsonElement.ParseValue(ref reader);
    }
}
