using System.Net;
using System.Text;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>Cases J: unauthenticated and cross-site requests never reach the gate.</summary>
[Collection(SharedCaseRig.Name)]
public sealed class TransportCases(CaseRig rig)
{
    private const string McpBody =
        """{"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"stop_vm","arguments":{"guest":104}}}""";
    private const string RestBody = """{"tool":"stop_vm","args":{"guest":104},"confirmed":true}""";

    [Fact]
    public async Task J01_request_without_a_valid_token_for_the_endpoint_is_rejected()
    {
        var user = await rig.CreateUserAsync(Role.Admin);
        var session = await user.BearerAsync();
        var unsigned = $"{Base64("""{"alg":"none","typ":"JWT"}""")}.{session.Split('.')[1]}.";
        var mcpToken = rig.CreateMcpToken(user);
        var before = await rig.CaptureStateAsync();
        var latestSeq = rig.LatestAuditSeq;
        foreach (var token in new[] { null, "", "another", unsigned, session, $"{mcpToken}x" })
        {
            foreach (var message in new[] { McpBody, McpBody[..40] })
            {
                using var response = await SendAsync(
                    "/mcp",
                    message,
                    token is null ? [] : [("Authorization", $"Bearer {token}")]
                );
                Assert.Equal(HttpStatusCode.Unauthorized, response.StatusCode);
                Assert.Contains(
                    "resource_metadata=\"",
                    response.Headers.WwwAuthenticate.ToString(),
                    StringComparison.Ordinal
                );
            }
        }

        foreach (var token in new[] { null, "", "another", unsigned, mcpToken })
        {
            using var response = await SendAsync(
                "/api/tools/execute",
                RestBody,
                token is null ? [] : [("Authorization", $"Bearer {token}")]
            );
            Assert.Equal(HttpStatusCode.Unauthorized, response.StatusCode);
        }

        Assert.Equal(latestSeq, rig.LatestAuditSeq);
        Assert.Equal(before, await rig.CaptureStateAsync());
    }

    [Theory]
    [InlineData("/mcp", "Host", "evil.test")]
    [InlineData("/mcp", "Origin", "http://evil.test")]
    [InlineData("/api/tools/execute", "Host", "evil.test")]
    [InlineData("/api/tools/execute", "Origin", "http://evil.test")]
    [InlineData("/hubs/events/negotiate", "Host", "evil.test")]
    [InlineData("/hubs/events/negotiate", "Origin", "http://evil.test")]
    public async Task J02_a_foreign_host_or_origin_is_refused(string path, string header, string value)
    {
        var user = await rig.CreateUserAsync(Role.Admin);
        var token = path == "/mcp" ? rig.CreateMcpToken(user) : await user.BearerAsync();
        var before = await rig.CaptureStateAsync();
        using var response = await SendAsync(
            path,
            path == "/mcp" ? McpBody : RestBody,
            ("Authorization", $"Bearer {token}"),
            (header, value)
        );
        Assert.InRange((int)response.StatusCode, 400, 499);
        Assert.Equal(before, await rig.CaptureStateAsync());
    }

    private async Task<HttpResponseMessage> SendAsync(
        string path,
        string body,
        params (string Name, string Value)[] headers
    )
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, path)
        {
            Content = new StringContent(body, Encoding.UTF8, "application/json"),
        };
        request.Headers.Accept.ParseAdd("application/json, text/event-stream");
        foreach (var (name, value) in headers)
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }

        return await rig.Tools.WithClockAsync(rig.Http.SendAsync(request, CaseRig.Cancellation));
    }

    private static string Base64(string text) =>
        Convert.ToBase64String(Encoding.UTF8.GetBytes(text)).TrimEnd('=').Replace('+', '-').Replace('/', '_');
}
