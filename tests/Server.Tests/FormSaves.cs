using System.Net;
using System.Text.Json.Nodes;
using Jarvis.Server.Tests.Compatibility;

namespace Jarvis.Server.Tests;

/// <summary>Saves as a form of the dashboard does: with the version that it has loaded.</summary>
internal static class FormSaves
{
    /// <summary>Asserts the status, and returns the body.</summary>
    public static async Task<JsonNode> SaveFormAsync(
        this JsonClient client,
        string path,
        object body,
        JsonNode? version,
        HttpStatusCode expected = HttpStatusCode.OK
    )
    {
        Assert.NotNull(version);
        using var response = await client.SendAsync(HttpMethod.Put, path, body, ("If-Match", $"\"{version}\""));
        var text = await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
        Assert.True(expected == response.StatusCode, $"PUT {path}: {response.StatusCode} {text}");
        Assert.Equal(response.IsSuccessStatusCode, response.Headers.ETag is not null);
        return JsonNode.Parse(text)!;
    }
}
