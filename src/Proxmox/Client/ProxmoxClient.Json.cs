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
    ) => ReadUncachedAsync<JsonElement>(CreatePath(template, segments).WithQuery(CreateForm(query)), cancellationToken);

    /// <summary>Sends a POST, PUT or DELETE request that starts no task, and returns the response's <c>data</c>.</summary>
    /// <param name="method">The method.</param>
    /// <param name="template">A path below <c>/api2/json</c>, such as <c>/storage/{storage}</c>.</param>
    /// <param name="segments">The values of the template's placeholders, in order.</param>
    /// <param name="parameters">The parameters. A list repeats its name.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    public Task<JsonElement> WriteJsonAsync(
        HttpMethod method,
        string template,
        IReadOnlyList<string> segments,
        IEnumerable<KeyValuePair<string, string>> parameters,
        CancellationToken cancellationToken
    ) => WriteAsync(method, CreatePath(template, segments), CreateForm(parameters), cancellationToken);

    private static ApiPath CreatePath(string template, IReadOnlyList<string> segments)
    {
        if (!template.StartsWith('/') || template.Count(c => c == '{') != segments.Count)
        {
            throw new ArgumentException(
                $"'{template}' must start with a slash and have one placeholder for each segment.",
                nameof(template)
            );
        }

        string[] values = [.. segments];
        return ApiPath.Create(template, values);
    }

    private static Form CreateForm(IEnumerable<KeyValuePair<string, string>> parameters)
    {
        var form = new Form();
        foreach (var (name, value) in parameters)
        {
            form.Add(name, value);
        }

        return form;
    }
}
