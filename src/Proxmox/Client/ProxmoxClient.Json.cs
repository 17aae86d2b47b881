using System.Text.Json;

namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    /// <summary>Sends a GET request and returns the response's <c>data</c> without mapping or caching it.</summary>
    /// <param name="template">A path below <c>/api2/json</c>, such as <c>/nodes/{node}/status</c>.</param>
    /// <param name="segments">The values of the template's placeholders, in order.</param>
    /// <param name="query">The query parameters.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    public Task<JsonElement> GetJsonAsync(
        string template,
        IReadOnlyList<string> segments,
        IEnumerable<KeyValuePair<string, string>> query,
        CancellationToken cancellationToken
    )
    {
        if (!template.StartsWith('/') || template.Count(c => c == '{') != segments.Count)
        {
            throw new ArgumentException(
                $"'{template}' must start with a slash and have one placeholder for each segment.",
                nameof(template)
            );
        }

        var form = new Form();
        foreach (var (name, value) in query)
        {
            form.Add(name, value);
        }

        string[] values = [.. segments];
        return ReadUncachedAsync<JsonElement>(ApiPath.Create(template, values).WithQuery(form), cancellationToken);
    }
}
