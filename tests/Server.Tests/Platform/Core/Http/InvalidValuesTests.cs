using System.Net;
using System.Net.Http.Json;
using System.Text.Json;

namespace Jarvis.Server.Tests.Platform.Core;

[WithWorkers(WorkerGroups.All)]
public sealed class InvalidValuesTests(SharedServers shared) : IClassFixture<SharedServers>
{
    [Theory]
    [InlineData(
        "/api/service-checks",
        """{"vmid":100,"settings":{"name":"a","kind":"https","target":"a"}}""",
        "settings.kind must be one of: http, tcp, dns, ping, systemd, docker."
    )]
    [InlineData("/api/service-checks", """{"vmid":"100"}""", "vmid must be a whole number")]
    [InlineData(
        "/api/keys",
        """{"grants":[{"targets":[{"kind":"vm"}]}]}""",
        "grants[0].targets[0].kind must be one of: "
    )]
    [InlineData(
        "/api/service-checks",
        """{"vmid":100,"settings":{"name":"a, b","kind":"tcp, dns","target":"a"}}""",
        "settings.kind must be one of: http, tcp, dns, ping, systemd, docker."
    )]
    [InlineData(
        "/api/keys",
        """{"grants":[{"targets":[{"kind":"guest,node"}]}]}""",
        "grants[0].targets[0].kind must be one of: "
    )]
    [InlineData("/api/keys", """{"name":"robot","role":"viewer"}""", "The body must contain 'ceiling'.")]
    [InlineData("/api/service-checks?vmid=web", null, "The parameter vmid must be a whole number")]
    [InlineData("/api/audit/actions?result=great", null, "succeeded")]
    [InlineData("/api/schedules/preview?text=daily", null, "The parameter timeZone is required.")]
    public async Task The_error_names_the_field_and_its_allowed_values(string path, string? body, string message)
    {
        var server = await shared.GetServerAsync();
        var token = (await server.SignInAsync()).Access;

        using var response = body is null
            ? await server.SendAsync(HttpMethod.Get, path, token)
            : await server.SendAsync(HttpMethod.Post, path, JsonElement.Parse(body), token);

        var problem = await response.Content.ReadFromJsonAsync<JsonElement>(TestContext.Current.CancellationToken);
        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Contains(message, problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }
}
